// Swift's Glibc lacks this header.
#include <malloc.h>
