#include "scenarios/plan/format/codecs.h"
#include "scenarios/plan/format/fields.h"
#include "scenarios/plan/format/units.h"

namespace assize::scenarios::format {

namespace {

using sim::Duration;
using sim::LatencyDistribution;
using Latency = DurationCodec<0, kHour>;

// All keys are optional, because each kind of distribution uses different keys.
struct LatencyTable {
    std::optional<Duration> least = std::nullopt;
    std::optional<Duration> mean_excess = std::nullopt;
    std::vector<LatencyDistribution::Quantile> quantiles = {};

    bool operator==(const LatencyTable&) const = default;
};

// One quantile, written as the array [per mille, latency].
struct QuantileCodec {
    using type = LatencyDistribution::Quantile;
    static std::optional<type> read(ParseContext& context, const Value& value) {
        const Array* pair = value.array();
        if (!pair || pair->size() != 2) {
            return context.expect(value, "[per mille of all, \"latency\"]");
        }
        const auto per_mille = NumberCodec<std::uint32_t, 1, 1000>::read(context, (*pair)[0]);
        const auto latency = Latency::read(context, (*pair)[1]);
        if (!per_mille || !latency) return std::nullopt;
        return type{.per_mille = *per_mille, .latency = *latency};
    }
    static Value write(const type& point) {
        return Value::of(
            Array{Value::of(std::int64_t{point.per_mille}), write_duration(point.latency)});
    }
    static Table schema(Language) { return schema_of_type("array"); }
};

}  // namespace

Fields<LatencyTable> fields_of(TableOf<LatencyTable>) {
    return {
        field<&LatencyTable::least, Latency>("least", "the minimum ..."),
        field<&LatencyTable::mean_excess, Latency>(
            "mean_excess", "... and the mean of the additional time, exponentially distributed"),
        field<&LatencyTable::quantiles, ListCodec<QuantileCodec>>(
            "quantiles",
            "a measured distribution: ascending points [per mille, latency], the last at 1000"),
    };
}

namespace {

bool rise(const std::vector<LatencyDistribution::Quantile>& points) {
    for (std::size_t i = 1; i < points.size(); ++i) {
        if (points[i - 1].per_mille >= points[i].per_mille) return false;
        if (points[i - 1].latency > points[i].latency) return false;
    }
    return !points.empty() && points.back().per_mille == 1000;
}

std::optional<LatencyDistribution> read_uniform(ParseContext& context, const Value& value,
                                                const Array& array) {
    if (array.size() != 2) {
        context.reject(
            value.location,
            fmt::format("expected [minimum, maximum], found an array of {}", array.size()));
        return std::nullopt;
    }
    const auto least = Latency::read(context, array[0]);
    const auto most = Latency::read(context, array[1]);
    if (!least || !most) return std::nullopt;
    if (*least > *most) {
        context.reject(value.location,
                       fmt::format("expected [minimum, maximum], found {} before {}",
                                   to_text(*least), to_text(*most)));
        return std::nullopt;
    }
    return LatencyDistribution::uniform(*least, *most);
}

std::optional<LatencyDistribution> read_table(ParseContext& context, const Value& value) {
    const auto table = StructCodec<LatencyTable>::read(context, value);
    if (!table) return std::nullopt;
    const bool exponential = table->least && table->mean_excess;
    if (exponential && table->quantiles.empty()) {
        return LatencyDistribution::exponential(*table->least, *table->mean_excess);
    }
    if (!table->least && !table->mean_excess) {
        if (rise(table->quantiles)) return LatencyDistribution::quantiles(table->quantiles);
        context.reject(value.location,
                       "expected quantiles whose per mille and latencies rise, the last at 1000");
        return std::nullopt;
    }
    context.reject(value.location, "expected 'least' and 'mean_excess', or 'quantiles' alone");
    return std::nullopt;
}

}  // namespace

std::optional<LatencyDistribution> LatencyCodec::read(ParseContext& context, const Value& value) {
    if (value.table()) return read_table(context, value);
    if (const Array* array = value.array()) return read_uniform(context, value, *array);
    const auto fixed = Latency::read(context, value);
    if (!fixed) return std::nullopt;
    return LatencyDistribution::fixed(*fixed);
}

Value LatencyCodec::write(const LatencyDistribution& law) {
    if (const auto* fixed = std::get_if<Duration>(&law.law())) return write_duration(*fixed);
    if (const auto* uniform = std::get_if<LatencyDistribution::Uniform>(&law.law())) {
        return ListCodec<Latency>::write({uniform->least, uniform->most});
    }
    LatencyTable table;
    if (const auto* exponential = std::get_if<LatencyDistribution::Exponential>(&law.law())) {
        table.least = exponential->least;
        table.mean_excess = exponential->mean_excess;
    } else {
        table.quantiles = std::get<std::vector<LatencyDistribution::Quantile>>(law.law());
    }
    return StructCodec<LatencyTable>::write(table);
}

Table LatencyCodec::schema(Language language) {
    Table range = list_schema(Latency::schema(language), 2);
    range.add("maxItems", Value::of(std::int64_t{2}));
    return either(Latency::schema(language),
                  either(std::move(range), schema_of_fields<LatencyTable>(language)));
}

}  // namespace assize::scenarios::format
