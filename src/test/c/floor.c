/*
 * The least work that acknowledges a produce request durably, which shows what a machine allows. One thread reads the requests that
 * have arrived, writes their batches to a WAL with one fsync, and responds. Another writes each partition's file in pieces.
 * It does not validate records, cannot recover, and understands only the requests of the benchmark's Frames.produce.
 *
 *   floor PORT PARTITIONS [FOLLOWER_PORT...]    in an empty directory; the file "offsets" has the end offset of each partition
 *
 * A follower is another process of this program. It is sent the same requests before the fsync, and its responses are awaited after it.
 */
#define _GNU_SOURCE
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <unistd.h>

#define KB 1024L
#define BLOCK_BYTES (4 * KB)
#define PIECE_BYTES (256 * KB)
#define INPUT_BYTES (384 * KB)
#define FRAME_BYTES (4096 * KB)
#define WAL_BYTES (64 * FRAME_BYTES)
#define SPARE_PIECES 256
#define MAX_READY 1024
#define MAX_FOLLOWERS 2
#define MUST(call) ({ long result = (long) (call); if (result == -1) err(2, "%s", #call); result; })

struct piece { int file; long size, capacity; uint8_t bytes[PIECE_BYTES]; };
struct client { int socket; long in_size, out_size; uint8_t out[INPUT_BYTES], in[INPUT_BYTES]; };

/* Two pipes of pointers connect the threads. When no piece is empty, the acknowledgments wait. */
static int full[2], empty[2];
static struct piece **filling;
static int64_t *end_offsets;
static long partition_count, frame_size;
static _Alignas(BLOCK_BYTES) uint8_t frame[FRAME_BYTES + INPUT_BYTES];
static int followers[MAX_FOLLOWERS], follower_count;
static long forwarded_size;
static uint8_t forwarded[2 * FRAME_BYTES];

static void put(int *queue, struct piece *piece) {
    MUST(write(queue[1], &piece, sizeof piece));
}

static struct piece *take(int *queue) {
    struct piece *piece;
    MUST(read(queue[0], &piece, sizeof piece));
    return piece;
}

static void *write_behind(void *argument) {
    while (1) {
        struct piece *piece = take(full);
        if (write(piece->file, piece->bytes, piece->size) != piece->size) err(2, "cannot write a segment");
        MUST(fdatasync(piece->file));
        put(empty, piece);
    }
    return argument;
}

static void begin_piece(long partition, int file, long capacity) {
    struct piece *piece = filling[partition] = take(empty);
    piece->file = file;
    piece->size = 0;
    piece->capacity = capacity;
}

static void store(long partition, const uint8_t *batch, long size) {
    memcpy(frame + frame_size, batch, size);
    frame_size += size;
    for (long done = 0, count; done < size; done += count) {
        struct piece *piece = filling[partition];
        count = MIN(size - done, piece->capacity - piece->size);
        memcpy(piece->bytes + piece->size, batch + done, count);
        piece->size += count;
        if (piece->size == piece->capacity) {
            put(full, piece);
            begin_piece(partition, piece->file, PIECE_BYTES);
        }
    }
}

static long number(const uint8_t *field, int size) {
    return size == 0 ? 0 : number(field, size - 1) << 8 | field[size - 1];
}

/* Handles Produce v12. The response repeats the bytes from the topic count to the partition, and has no error. */
static void handle(struct client *client, const uint8_t *request) {
    static const uint8_t result[35] = {[26] = 1}; /* The list of record errors is empty, and the rest is 0 or null. */
    const uint8_t *topics = request + 10 + number(request + 8, 2) + 8;
    long echoed = 1 + topics[1] + 1 + 4, partition = number(topics + echoed - 4, 4);
    if (number(request, 4) != 12 || partition >= partition_count) errx(2, "unexpected request");
    const uint8_t *batch = topics + echoed;
    while (*batch++ & 0x80) {} /* Skips a varint. */
    store(partition, batch, 12 + number(batch + 8, 4));
    end_offsets[partition] += number(batch + 57, 4);

    uint8_t header[9] = {[3] = 5 + echoed + sizeof result};
    memcpy(header + 4, request + 4, 4);
    uint8_t *out = mempcpy(mempcpy(client->out + client->out_size, header, sizeof header), topics, echoed);
    client->out_size = (uint8_t *) mempcpy(out, result, sizeof result) - client->out;
}

/* Returns 0 if the client has left. */
static int read_requests(struct client *client) {
    long room = INPUT_BYTES - client->in_size, count = recv(client->socket, client->in + client->in_size, room, MSG_DONTWAIT);
    if (count <= 0) return count < 0 && errno == EAGAIN;
    uint8_t *next = client->in, *end = next + client->in_size + count;
    while (end - next >= 4 && end - next - 4 >= number(next, 4)) {
        handle(client, next + 4);
        next += 4 + number(next, 4);
    }
    if (follower_count > 0) {
        memcpy(forwarded + forwarded_size, client->in, next - client->in);
        forwarded_size += next - client->in;
    }
    client->in_size = end - next;
    memmove(client->in, next, client->in_size);
    return count == room && frame_size <= FRAME_BYTES ? read_requests(client) : 1; /* A leader's whole group shares one fsync. */
}

static void commit(int wal) {
    static long position;
    long size = roundup(frame_size, BLOCK_BYTES);
    position = position + size > WAL_BYTES ? 0 : position;
    if (pwrite(wal, frame, size, position) != size) err(2, "cannot write the WAL");
    MUST(fdatasync(wal));
    position += size;
    frame_size = 0;
}

static void replicate_and_commit(int wal, long response_size) {
    for (int i = 0; i < follower_count; i++) {
        if (send(followers[i], forwarded, forwarded_size, 0) != forwarded_size) err(2, "cannot send to a follower");
    }
    commit(wal);
    for (int i = 0; i < follower_count; i++) {
        if (recv(followers[i], forwarded, response_size, MSG_WAITALL) != response_size) err(2, "a follower did not respond");
    }
    forwarded_size = 0;
}

static void watch(int epoll, int socket) {
    struct client *client = calloc(1, sizeof *client);
    client->socket = socket;
    struct epoll_event event = {.events = EPOLLIN, .data.ptr = client};
    MUST(setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &(int) {1}, sizeof(int)));
    MUST(epoll_ctl(epoll, EPOLL_CTL_ADD, socket, &event));
}

static void serve(int listener, int wal) {
    int epoll = MUST(epoll_create1(0));
    watch(epoll, listener);
    while (1) {
        struct epoll_event ready[MAX_READY];
        struct client *waiting[MAX_READY];
        int ready_count = epoll_wait(epoll, ready, MAX_READY, -1), waiting_count = 0;
        long response_size = 0;
        for (int i = 0; i < ready_count && frame_size <= FRAME_BYTES; i++) {
            struct client *client = ready[i].data.ptr;
            if (client->socket == listener) {
                watch(epoll, MUST(accept(listener, NULL, NULL)));
            } else if (!read_requests(client)) {
                close(client->socket);
                free(client);
            } else if (client->out_size > 0) {
                waiting[waiting_count++] = client;
                response_size += client->out_size;
            }
        }
        if (waiting_count > 0) replicate_and_commit(wal, response_size);
        for (int i = 0; i < waiting_count; i++) {
            waiting[i]->out_size -= MUST(send(waiting[i]->socket, waiting[i]->out, waiting[i]->out_size, MSG_NOSIGNAL));
        }
    }
}

static void create_partitions(void) {
    int offsets = MUST(open("offsets", O_CREAT | O_RDWR, 0600));
    MUST(ftruncate(offsets, partition_count * sizeof(int64_t)));
    end_offsets = (int64_t *) MUST(mmap(NULL, partition_count * sizeof(int64_t), PROT_READ | PROT_WRITE, MAP_SHARED, offsets, 0));
    filling = calloc(partition_count, sizeof *filling);
    MUST(pipe(full));
    MUST(pipe(empty));
    for (long i = 0; i < partition_count + SPARE_PIECES; i++) {
        put(empty, memset(malloc(sizeof(struct piece)), 0xff, sizeof(struct piece))); /* No page faults later. */
    }
    for (long i = 0; i < partition_count; i++) {
        char name[32];
        sprintf(name, "%ld.log", i);
        /* The first pieces differ in size, so that evenly loaded partitions are not all written at once. */
        begin_piece(i, MUST(creat(name, 0600)), roundup(PIECE_BYTES * (i + 1) / partition_count, BLOCK_BYTES));
    }
}

int main(int argc, char **argv) {
    if (argc < 3 || argc > 3 + MAX_FOLLOWERS) errx(2, "usage: floor PORT PARTITIONS [FOLLOWER_PORT...]");
    partition_count = atol(argv[2]);
    create_partitions();
    int wal = MUST(open("wal", O_CREAT | O_WRONLY | O_DIRECT, 0600));
    for (long filled = 0; filled < WAL_BYTES; filled += FRAME_BYTES) {
        frame_size = FRAME_BYTES;
        commit(wal);
    }
    pthread_t thread;
    if (pthread_create(&thread, NULL, write_behind, NULL) != 0) errx(2, "cannot start a thread");
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(atoi(argv[1])), .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int listener = MUST(socket(AF_INET, SOCK_STREAM, 0));
    MUST(bind(listener, (struct sockaddr *) &address, sizeof address));
    MUST(listen(listener, SOMAXCONN));
    for (; follower_count < argc - 3; follower_count++) {
        int follower = followers[follower_count] = MUST(socket(AF_INET, SOCK_STREAM, 0));
        address.sin_port = htons(atoi(argv[3 + follower_count]));
        MUST(setsockopt(follower, IPPROTO_TCP, TCP_NODELAY, &(int) {1}, sizeof(int)));
        MUST(connect(follower, (struct sockaddr *) &address, sizeof address));
    }
    dprintf(STDOUT_FILENO, "listening\n");
    serve(listener, wal);
}
