# make && ./place_key user-3 6
#
# pkg-config finds the library; where it is not in a standard place, set PKG_CONFIG_PATH. The programs
# know where it is by -rpath. OUT is where they go.

OUT = .
CFLAGS = -O2 -Wall -Wextra
RPATH = -Wl,-rpath,$$(pkg-config --variable=libdir copartition)

ifeq ($(shell uname -s),Darwin)
DROP_UNUSED = -Wl,-dead_strip
else
DROP_UNUSED = -Wl,--gc-sections
endif

all: $(OUT)/place_key $(OUT)/place_key_static $(OUT)/place_column

$(OUT)/place_key: place_key.c
	@mkdir -p $(OUT)
	$(CC) $(CFLAGS) -o $@ $< $$(pkg-config --cflags --libs copartition) $(RPATH)

$(OUT)/place_column: place_column.c
	@mkdir -p $(OUT)
	$(CC) $(CFLAGS) -o $@ $< $$(pkg-config --cflags --libs copartition) $(RPATH)

# The file is named, for -lcopartition would take the shared library.
$(OUT)/place_key_static: place_key.c
	@mkdir -p $(OUT)
	$(CC) $(CFLAGS) -o $@ $< $$(pkg-config --cflags copartition) \
		$$(pkg-config --variable=libdir copartition)/libcopartition.a \
		$(DROP_UNUSED) -pthread

# These need librdkafka, so they are asked for by name.
$(OUT)/rdkafka_producer $(OUT)/rdkafka_topic: $(OUT)/%: %.c
	@mkdir -p $(OUT)
	$(CC) $(CFLAGS) -o $@ $< $$(pkg-config --cflags --libs copartition rdkafka) $(RPATH)

clean:
	rm -f $(OUT)/place_key $(OUT)/place_key_static $(OUT)/place_column
	rm -f $(OUT)/rdkafka_producer $(OUT)/rdkafka_topic

.PHONY: all clean
