// The stories of the logs, so that they open by name wherever the program is.
#include "CTexts.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const struct story_file files[] = {
{"bookkeeper-unfenced-reads", (const unsigned char[]){
#embed "../../../docs/stories/bookkeeper-unfenced-reads.steps" suffix(, 0)
}},
{"corfu-hole", (const unsigned char[]){
#embed "../../../docs/stories/corfu-hole.steps" suffix(, 0)
}},
{"corfu-sealed-epoch", (const unsigned char[]){
#embed "../../../docs/stories/corfu-sealed-epoch.steps" suffix(, 0)
}},
{"corfu-sequencer-at-zero", (const unsigned char[]){
#embed "../../../docs/stories/corfu-sequencer-at-zero.steps" suffix(, 0)
}},
{"delos-tail-before-seal", (const unsigned char[]){
#embed "../../../docs/stories/delos-tail-before-seal.steps" suffix(, 0)
}},
{"kafka-last-known-leader", (const unsigned char[]){
#embed "../../../docs/stories/kafka-last-known-leader.steps" suffix(, 0)
}},
{"kafka-last-replica-standing", (const unsigned char[]){
#embed "../../../docs/stories/kafka-last-replica-standing.steps" suffix(, 0)
}},
{"neon-donor", (const unsigned char[]){
#embed "../../../docs/stories/neon-donor.steps" suffix(, 0)
}},
{"object-collected", (const unsigned char[]){
#embed "../../../docs/stories/object-collected.steps" suffix(, 0)
}},
{"object-orphan", (const unsigned char[]){
#embed "../../../docs/stories/object-orphan.steps" suffix(, 0)
}},
{"object-twice", (const unsigned char[]){
#embed "../../../docs/stories/object-twice.steps" suffix(, 0)
}},
{"raft-figure-8", (const unsigned char[]){
#embed "../../../docs/stories/raft-figure-8.steps" suffix(, 0)
}},
};

int story_file_count(void) { return sizeof files / sizeof files[0]; }

struct story_file story_file_at(int index) { return files[index]; }
