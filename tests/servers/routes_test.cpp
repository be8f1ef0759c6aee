// The patterns that select routes. See also cases/routes.
#include <gmock/gmock.h>

#include "sim/programs/servers/traffic/traffic.h"

namespace seedbed::testing {
namespace {

TEST(RoutePatterns, MayBeSpelledAsRequestsAre) {
  for (const char* pattern : {"PUT /charges/{id}", "put /charges/", "PUT /charges/:id",
                              "PUT http://pay:80/charges/{id}?a=b", "PUT /charges", "PUT"})
    EXPECT_TRUE(traffic::matches_route(pattern, "PUT /charges/*")) << pattern;
  for (const char* route : {"PUT /charges/preview", "PUT /charges/*/capture", "GET /charges"})
    EXPECT_FALSE(traffic::matches_route("PUT /charges", route)) << route;
  EXPECT_EQ(traffic::http_route("POST", "/v1beta2/oauth2/user7"), "POST /v1beta2/oauth2/*");
  EXPECT_EQ(traffic::http_route("POST", "/facade/caabcadc/feed"), "POST /facade/*/feed");
  EXPECT_TRUE(traffic::matches_route("POST /*/token", "POST /oauth2/token"));
}

}  // namespace
}  // namespace seedbed::testing
