// Loaded with LD_PRELOAD, it resolves every name under .test to 127.0.0.1, as a wildcard DNS record would.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <netdb.h>
#include <string.h>

int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints, struct addrinfo **found) {
    __typeof__(getaddrinfo) *real = dlsym(RTLD_NEXT, "getaddrinfo");
    const char *domain = name ? strrchr(name, '.') : NULL;
    return real(domain && strcmp(domain, ".test") == 0 ? "127.0.0.1" : name, service, hints, found);
}
