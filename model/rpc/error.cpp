#include "model/rpc/error.h"

namespace assize::model::rpc {

RpcError rpc_error_of(sim::NetworkError error) {
    switch (error) {
        case sim::NetworkError::kTimedOut: return RpcError::kTimedOut;
        case sim::NetworkError::kRefused: return RpcError::kRefused;
        default: return RpcError::kDisconnected;
    }
}

}  // namespace assize::model::rpc
