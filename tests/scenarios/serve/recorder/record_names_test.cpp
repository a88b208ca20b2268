#include "scenarios/serve/recorder/record_names.h"

#include <gtest/gtest.h>

namespace assize::scenarios::serve {
namespace {

class InferredAppends : public testing::Test {
protected:
    InferredAppends() { names.infer_appends(); }

    static model::wire::Record record(std::string_view value, std::int64_t offset) {
        return {.offset = model::Offset(offset),
                .key = std::nullopt,
                .value = model::wire::Bytes::copy_of(value),
                .headers = {}};
    }
    const ObservedBatch& send(std::string_view value) {
        const Fingerprint print = fingerprint_of(record(value, 0));
        ObservedBatch batch{"shop", {"orders", 0}, names.fingerprints().add({&print, 1})};
        batch.sends.push_back(++sends);
        const ObservedBatch& stored = names.add(batch, sends);
        names.on_attempt(stored);
        return stored;
    }
    std::string read(std::string_view value, std::int64_t offset) const {
        return std::string(names.labelled({"orders", 0}, record(value, offset)).value->text());
    }

    RecordNames names;
    std::uint32_t sends = 0;
};

TEST_F(InferredAppends, tell_equal_records_apart_by_their_acknowledgements) {
    names.on_acknowledged(send("same"), 1);
    names.on_acknowledged(send("same"), 0);
    EXPECT_EQ(read("same", 0), "shop/2");
    EXPECT_EQ(read("same", 1), "shop/1");
    EXPECT_EQ(read("other", 1), "unknown");
}

TEST_F(InferredAppends, allow_one_copy_for_each_attempt) {
    const ObservedBatch& batch = send("order");
    names.on_attempt(batch);
    EXPECT_EQ(read("order", 1), "shop/1");
    names.on_acknowledged(batch, 1);
    EXPECT_EQ(read("order", 0), "shop/1");
    EXPECT_EQ(read("order", 0), "shop/1");
    EXPECT_EQ(read("order", 2), "unknown");
}

}  // namespace
}  // namespace assize::scenarios::serve
