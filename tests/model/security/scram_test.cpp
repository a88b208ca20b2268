#include "model/security/scram.h"

#include <gtest/gtest.h>

#include "model/planted_bug_list.h"
#include "model/security/sasl_server.h"

namespace assize::model::security {
namespace {

// The example of RFC 7677, section 3.
class ScramExchangeTest : public testing::Test {
protected:
    static constexpr Mechanism kSha256 = Mechanism::kScramSha256;
    const std::string salt_ = *from_base64("W22ZaJ0SNY7soEsUEjb6gQ==");
    const std::string salted_ = salted_password(kSha256, "pencil", salt_, 4096);
    const ScramCredential credential_ = scram_credential(kSha256, salted_, salt_, 4096);
    const std::string first_ = "n=user,r=rOprNGfwEbeRWgbNEkqO";
    const std::string nonce_ = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    const std::string challenge_ = "r=" + nonce_ + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096";
    const ListenerSecurity listener_ = {};
    const ScramLookup lookup_ = [this](const std::string& user, Mechanism) {
        return user == "user" ? &credential_ : nullptr;
    };

    SaslServer server(std::optional<PlantedBug> bug = std::nullopt) const {
        return SaslServer({kSha256, listener_, lookup_, "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0", bug});
    }
    std::string final_message(const std::string& nonce, const std::string& salted) const {
        const std::string last = "c=biws,r=" + nonce;
        return last + ",p=" +
               to_base64(client_proof(kSha256, salted, first_ + "," + challenge_ + "," + last));
    }
    std::optional<LoginFailure> failure_of(const std::string& last,
                                           std::optional<PlantedBug> bug = std::nullopt) const {
        SaslServer sasl = server(bug);
        EXPECT_EQ(sasl.evaluate("n,," + first_), challenge_);
        const auto response = sasl.evaluate(last);
        EXPECT_EQ(sasl.is_complete(), response.has_value());
        return response ? std::nullopt : std::optional(response.error());
    }
};

TEST_F(ScramExchangeTest, the_messages_are_those_of_the_rfc) {
    const std::string last = final_message(nonce_, salted_);
    EXPECT_EQ(scram_attribute(last, 'p'), "dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");
    SaslServer sasl = server();
    EXPECT_EQ(sasl.evaluate("n,," + first_), challenge_);
    EXPECT_FALSE(sasl.is_complete());
    EXPECT_EQ(sasl.evaluate(last), "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
    EXPECT_TRUE(sasl.is_complete());
    EXPECT_EQ(sasl.user(), "user");
}

TEST_F(ScramExchangeTest, a_proof_of_another_password_or_length_is_rejected) {
    EXPECT_EQ(failure_of(final_message(nonce_, salted_password(kSha256, "pen", salt_, 4096))),
              LoginFailure::kWrongPassword);
    EXPECT_EQ(failure_of("c=biws,r=" + nonce_ + ",p="), LoginFailure::kWrongPassword);
    EXPECT_EQ(failure_of("c=biws,r=" + nonce_ + ",p=?"), LoginFailure::kBadToken);
}

TEST_F(ScramExchangeTest, the_final_nonce_must_equal_that_of_the_server) {
    const std::string repeated = final_message("rOprNGfwEbeRWgbNEkqO" + nonce_, salted_);
    EXPECT_EQ(failure_of(repeated), LoginFailure::kBadToken);
    const std::string forged = final_message("rOprNGfwEbeRWgbNEkqO", salted_);
    EXPECT_EQ(failure_of(forged), LoginFailure::kBadToken);
    EXPECT_EQ(failure_of(forged, PlantedBug::kScramNonceNotChecked), std::nullopt);
}

TEST_F(ScramExchangeTest, a_malformed_first_message_or_a_delegation_token_is_rejected) {
    for (const char* token : {"", "n,,n=user", "n,,n=user,r=", "p=x,,n=user,r=a", "n,,n=us=er,r=a",
                              "n,a=root,n=user,r=a", "n,,n=user,r=a,tokenauth=true"}) {
        EXPECT_EQ(server().evaluate(token), sim::Failure(LoginFailure::kBadToken)) << token;
    }
}

// The value is from tests/conformance/security/scram_credentials.transcript.
TEST(ScramTest, sha_512_salts_a_password_like_other_implementations) {
    const auto salted = salted_password(Mechanism::kScramSha512, "erin-pw", "some salt", 4096);
    EXPECT_EQ(salted.size(), 64U);
    EXPECT_TRUE(salted.starts_with("\x50\x70\x08\xf2\x9d\x25\xd4\xa0"));
}

TEST(ScramTest, names_and_base64_are_read_back_as_they_were_written) {
    EXPECT_EQ(to_sasl_name("a,b=c"), "a=2Cb=3Dc");
    EXPECT_EQ(from_sasl_name("a=2Cb=3Dc"), "a,b=c");
    for (const char* bytes : {"", "a", "ab", "abc"})
        EXPECT_EQ(from_base64(to_base64(bytes)), bytes);
    for (const char* text : {"=", "YQ", "YQ== ", "Y=Q="}) EXPECT_FALSE(from_base64(text)) << text;
}

}  // namespace
}  // namespace assize::model::security
