#include "sim/disk/page_pool.h"

#include <gtest/gtest.h>

#include "tests/sim/disk/disk_world.h"

namespace assize::sim {
namespace {

constexpr std::size_t kReplicaBytes = 3 * kPageBytes + 100;

// Returns a text in which no two pages are equal.
std::string replica_text(std::size_t first_number = 0) {
    std::string text;
    for (std::size_t i = first_number; text.size() < kReplicaBytes; ++i) text += std::to_string(i);
    return text.substr(0, kReplicaBytes);
}

// Appends in parts of that size, without a sync.
void write_replica(Fiber& fiber, Disk& disk, std::string_view text, std::size_t part) {
    File file = open_or_die(fiber, disk, "/f");
    must(disk.sync_directory(fiber, "/"));
    for (std::size_t at = 0; at < text.size(); at += part) {
        must(file.append(fiber, bytes_of(text.substr(at, part))));
    }
}

// Two disks with the same file.
class ReplicaWorld : public DiskWorld {
public:
    explicit ReplicaWorld(DiskProfile profile = {}, std::uint64_t seed = 1)
        : DiskWorld(std::move(profile), seed), other_(simulation().add_host({.name = "other"})) {
        other_.start("p",
                     [this](Fiber& f) { write_replica(f, other_.disk(), replica_text(), 99); });
        run([](Fiber& fiber, Disk& own) { write_replica(fiber, own, replica_text(), 5000); });
    }

    std::string other_text() { return text_of(other_.disk().peek("/f").value()); }
    std::size_t pages_used() { return simulation().pages().pages_used(); }

private:
    Host& other_;
};

TEST(PagePool, equal_files_of_two_disks_use_memory_once_and_space_on_each) {
    ReplicaWorld world;
    EXPECT_EQ(world.pages_used(), 4u);
    EXPECT_EQ(world.disk().used_bytes(), 4 * 4096);
    EXPECT_EQ(world.text("/f"), replica_text());
    EXPECT_EQ(world.other_text(), replica_text());
}

TEST(PagePool, corruption_changes_one_disk_and_copies_one_page) {
    ReplicaWorld world;
    must(world.disk().corrupt("/f", 5000, std::byte{1}));
    std::string corrupted = replica_text();
    corrupted[5000] = static_cast<char>(corrupted[5000] ^ 1);
    EXPECT_EQ(world.text("/f"), corrupted);
    EXPECT_EQ(world.other_text(), replica_text());
    EXPECT_EQ(world.pages_used(), 5u);
}

TEST(PagePool, writes_and_truncations_change_one_disk) {
    ReplicaWorld world;
    world.run([](Fiber& fiber, Disk& disk) {
        File file = open_or_die(fiber, disk, "/f");
        must(file.append(fiber, filled(10, 'x')));
        must(file.pwrite(fiber, 0, filled(10, 'x')));
        must(file.truncate(fiber, 5000));
    });
    EXPECT_EQ(world.text("/f"), replica_text().replace(0, 10, 10, 'x').substr(0, 5000));
    EXPECT_EQ(world.other_text(), replica_text());
}

TEST(PagePool, lost_and_torn_pages_of_a_power_loss_change_one_disk) {
    int damaged = 0;
    for (std::uint64_t seed = 0; seed < 50; ++seed) {
        ReplicaWorld world(pages_choose(Chance::percent(70), Chance::percent(50)), seed);
        world.cut_power();
        if (world.text("/f") != replica_text()) damaged += 1;
        EXPECT_EQ(world.other_text(), replica_text());
    }
    EXPECT_GT(damaged, 25);
}

TEST(PagePool, pages_that_survive_a_power_loss_are_shared_again) {
    ReplicaWorld world(everything_survives());
    world.cut_power();
    EXPECT_EQ(world.text("/f"), replica_text());
    EXPECT_EQ(world.pages_used(), 4u);
}

TEST(PagePool, a_changed_page_is_not_taken_for_its_old_bytes) {
    PagePool pool;
    PagePool::Buffer first = pool.take();
    first.edit().fill(std::byte{1});
    first.share();
    first.edit()[0] = std::byte{2};
    PagePool::Buffer second = pool.take();
    second.edit().fill(std::byte{1});
    second.share();
    PagePool::Buffer third = pool.take();
    third.edit().fill(std::byte{1});
    third.share();
    EXPECT_EQ(first.bytes()[0], std::byte{2});
    EXPECT_EQ(third.bytes()[0], std::byte{1});
    EXPECT_EQ(pool.pages_used(), 2u);
}

TEST(PagePool, the_pages_of_deleted_files_are_used_again) {
    ReplicaWorld world;
    const std::size_t allocated = world.simulation().pages().pages_allocated();
    world.run([](Fiber& fiber, Disk& disk) {
        for (std::size_t round = 1; round <= 100; ++round) {
            must(disk.unlink(fiber, "/f"));
            write_replica(fiber, disk, replica_text(round), 5000);
        }
    });
    EXPECT_EQ(world.other_text(), replica_text());
    EXPECT_EQ(world.pages_used(), 8u);
    EXPECT_EQ(world.simulation().pages().pages_allocated(), allocated);
}

}  // namespace
}  // namespace assize::sim
