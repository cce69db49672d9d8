// Embeds Graphs and Tutorials. The compiler records each file as a dependency, so an edit rebuilds this one alone.
#include "CMain.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const struct example_file files[] = {
#include "examples.h"
};

int example_file_count(void) { return sizeof files / sizeof files[0]; }

struct example_file example_file_at(int index) { return files[index]; }
