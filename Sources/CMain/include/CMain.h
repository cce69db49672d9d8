#ifndef HEADWAY_CMAIN_H
#define HEADWAY_CMAIN_H

// A file of Graphs or Tutorials. The path begins with that folder; both are UTF-8 and end with a null byte.
struct example_file {
  const char *_Nonnull path;
  const unsigned char *_Nonnull text;
};

int example_file_count(void);
struct example_file example_file_at(int index);

#endif
