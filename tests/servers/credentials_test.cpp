// Finding and masking credentials in texts.
#include "sim/base/credentials.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/base/hash.h"
#include "sim/base/known_secrets.h"
#include "sim/programs/servers/traffic/sql.h"

namespace seedbed::testing {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

/// In each, S3CRT must go, and "kept" must stay.
constexpr const char* kTextsWithCredentials[] = {
    "GET /a?api-key=S3CRT&key=S3CRT&pwd=S3CRT&sig=S3CRT&client_assertion=S3CRT&kept=1",
    R"({"private_key": "a\"S3CRT", "passphrase": ["S3CRT", "]S3CRT"], "a": "kept"})",
    R"({"body": "{\"apiKey\": \"S3CRT\", \"a\": \"kept\"}"})",
    "postgres://u:S3CRT@S3CRT@kept/db redis://:S3CRT@a",
    "u:S3CRT@tcp(db:3306)/x url=postgres%3A%2F%2Fu%3AS3CRT%40kept",
    R"([{"name": "DB_PASSWORD", "value": "S3CRT"}, {"name": "A", "value": "kept"}])",
    "<password type=\"a\">S3CRT</password><a>kept</a>",
    "headers: { Authorization: Basic S3CRT, Accept: kept }",
    "env:\n  STRIPE_KEY: S3CRT S3CRT\n  SECRET: |\n    S3CRT\n    S3CRT\n  A: kept",
    "user%5Bpassword%5D=S3CRT&p=%7B%22token%22%3A%22S3CRT%22&kept",
    "name=\"password\"\r\n\r\nS3CRT\r\n--kept",
    "curl -u ann:S3CRT --password S3CRT [--requirepass, 'S3CRT'] kept",
    "-----BEGIN RSA PRIVATE KEY-----\nS3CRT\n-----END RSA PRIVATE KEY-----\nkept",
    "<token>\n <![CDATA[<S3CRT>]]></token><a>kept</a>",
    "<wsse:Password Type=\"text\">S3CRT</wsse:Password><a>kept</a>",
    "DETAIL:  Key (name, api_key)=(ann, S3CRT) kept",
    R"(redis-cli -h a -a S3CRT ping; ["redis-cli", "-a", "S3CRT", "kept"])",
    R"(mysqladmin -pS3CRT -p'S3CRT' ["mariadb", "-pS3CRT", "kept"])",
    "DSN: https://S3CRT@kept/1",
    "https://hooks.example/services/T0000000/B0000000/S3CRT kept",
    "sent Bearer S3CRT and eyJS3CRTaaaaaaaaaa.S3CRT, kept"};

TEST(Credentials, AreFoundInManyNotations) {
  for (const char* text : kTextsWithCredentials) {
    EXPECT_THAT(detail::without_credentials(text),
                ::testing::AllOf(Not(HasSubstr("S3CRT")), HasSubstr("kept")));
  }
  for (const char* text :
       {"insert into users (name, password) values ($1, $2)", "set password = $1 where a",
        "key=3 token=17 author=ann", "Idempotency-Key: 123456789", "http://auth:8080/token failed",
        "PASSWORD_FILE=/run/a", "ls -a b; mkdir -p c", "mysql -p db", "postgres://app@db/app",
        "POST /webhooks/orders/17"})
    EXPECT_EQ(detail::without_credentials(text), text);
}

TEST(Credentials, DamagedTextsAreHarmless) {
  for (std::uint64_t seed = 0; seed < 20'000; ++seed) {
    std::string text;
    for (std::uint64_t i = 0; i < 4; ++i) {
      const std::string_view part =
          kTextsWithCredentials[hash_of(seed, i) % std::size(kTextsWithCredentials)];
      text += part.substr(hash_of(seed, i, 1U) % part.size(), hash_of(seed, i, 2U) % 25);
    }
    const char* end = text.data();
    for (const std::string_view secret : detail::credentials_in(text)) {
      ASSERT_GE(secret.data(), end) << text;
      end = secret.data() + secret.size();
    }
    ASSERT_LE(end, text.data() + text.size()) << text;
    ASSERT_LE(traffic::masked_sql(text).text.size(), text.size() * 5) << text;
  }
}

TEST(Credentials, AKnownOneIsAlsoMaskedInItsEscapedForm) {
  detail::keep_credentials_in("DB_PASSWORD=S3CRT/a+b@c");
  EXPECT_EQ(detail::without_secrets("GET /a?q=S3CRT%2Fa%2Bb%40c S3CRT/a+b@c"), "GET /a?q=*** ***");
}

}  // namespace
}  // namespace seedbed::testing
