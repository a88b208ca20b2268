#include "scenarios/search/hunt/mpi/mpi_ranks.h"

#ifdef ASSIZE_HAS_MPI
#include <mpi.h>
#endif

#include <cstdlib>
#include <cstring>
#include <list>
#include <string>

#include "sim/non_copyable.h"

namespace assize::scenarios {

#ifdef ASSIZE_HAS_MPI
namespace {

/// Implements Ranks with MPI. The MPI tag of a message holds its kind. The payload holds the
/// message's number, followed by its record.
class MpiRanks final : public Ranks, sim::NonCopyable {
public:
    MpiRanks() {
        // Turn off the warning about fork(), because the forked workers never call MPI.
        setenv("OMPI_MCA_mpi_warn_on_fork", "0", 0);
        // Without this setting, MPI_Finalize would wait for ranks that have died.
        setenv("OMPI_MCA_async_mpi_finalize", "1", 0);
        MPI_Init(nullptr, nullptr);
        MPI_Comm_set_errhandler(MPI_COMM_WORLD, MPI_ERRORS_RETURN);
        MPI_Comm_rank(MPI_COMM_WORLD, &own_);
        MPI_Comm_size(MPI_COMM_WORLD, &count_);
    }
    ~MpiRanks() override { MPI_Finalize(); }

    int own() const override { return own_; }
    int count() const override { return count_; }

    void send(const RankMessage& message) override {
        Transfer& out = sending_.emplace_back();
        out.bytes.assign(reinterpret_cast<const char*>(&message.number), sizeof message.number);
        out.bytes += message.record;
        MPI_Isend(out.bytes.data(), static_cast<int>(out.bytes.size()), MPI_BYTE, message.peer,
                  static_cast<int>(message.kind), MPI_COMM_WORLD, &out.request);
        sending_.remove_if([](Transfer& each) { return each.has_ended(); });
    }

    std::optional<RankMessage> receive() override {
        start_receiving();
        for (auto in = receiving_.begin(); in != receiving_.end(); ++in) {
            if (!in->has_ended()) continue;
            RankMessage message{.peer = in->status.MPI_SOURCE,
                                .kind = static_cast<RankMessage::Kind>(in->status.MPI_TAG)};
            message.record = in->bytes.substr(sizeof message.number);
            std::memcpy(&message.number, in->bytes.data(), sizeof message.number);
            receiving_.erase(in);
            return message;
        }
        return std::nullopt;
    }

private:
    /// A message in transit. This class never waits for a transfer to complete, because it would
    /// wait forever if the other rank has died.
    struct Transfer {
        std::string bytes;
        MPI_Request request = MPI_REQUEST_NULL;
        MPI_Status status{};

        bool has_ended() {
            int ended = 0;
            return MPI_Test(&request, &ended, MPI_STATUS_IGNORE) == MPI_SUCCESS && ended != 0;
        }
    };

    void start_receiving() {
        int found = 0;
        MPI_Status status{};
        MPI_Iprobe(MPI_ANY_SOURCE, MPI_ANY_TAG, MPI_COMM_WORLD, &found, &status);
        if (found == 0) return;
        int size = 0;
        MPI_Get_count(&status, MPI_BYTE, &size);
        Transfer& in = receiving_.emplace_back();
        in.status = status;
        in.bytes.resize(static_cast<std::size_t>(size));
        MPI_Irecv(in.bytes.data(), size, MPI_BYTE, status.MPI_SOURCE, status.MPI_TAG,
                  MPI_COMM_WORLD, &in.request);
    }

    int own_ = 0;
    int count_ = 1;
    /// Transfers are stored in lists, because MPI keeps pointers to their buffers.
    std::list<Transfer> sending_;
    std::list<Transfer> receiving_;
};

}  // namespace
#endif

std::unique_ptr<Ranks> join_mpi_ranks() {
#ifdef ASSIZE_HAS_MPI
    if (std::getenv("OMPI_COMM_WORLD_SIZE")) return std::make_unique<MpiRanks>();
#endif
    return nullptr;
}

}  // namespace assize::scenarios
