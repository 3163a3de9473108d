package io.quorate.doctor.eventlog;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Gathers the plans of a run's queries, and the sizes of their exchanges.
///
/// A plan names its figures by id. Their values come later, with the stages.
final class Plans {
    private static final String MEMORY_BYTES = "data size";
    private static final String SHUFFLE_BYTES = "shuffle bytes written";
    private static final long NO_ID = -1;
    /// Characters that are kept of the text of a join. Its keys and its type come first, then its condition.
    private static final int TEXT_CHARS_MAX = 2_000;

    private record Node(String name, String text, long memoryId, long shuffleId, List<Node> children) {}

    private record Plan(String name, Node root, List<String> files) {}

    private final SortedMap<Long, Plan> plans = new TreeMap<>();
    private final Map<Long, Long> values = new HashMap<>();

    /// Takes the first plan of a query, or a later one, which Spark has adapted to the sizes that it found.
    void planned(JsonNode event) {
        long id = event.path("executionId").asLong();
        Plan before = plans.get(id);
        String name = before == null ? Printable.name(event.path("description").asText("")) : before.name();
        List<String> files = new ArrayList<>();
        plans.put(id, new Plan(name, node(event.path("sparkPlanInfo"), files), files));
    }

    private static Node node(JsonNode plan, List<String> files) {
        JsonNode location = plan.path("metadata").path("Location");
        if (location.isTextual()) files.add(location.asText());
        List<Node> children = new ArrayList<>();
        for (JsonNode child : plan.path("children")) children.add(node(child, files));
        String name = plan.path("nodeName").asText("");
        String text = name.contains("Join") ? plan.path("simpleString").asText("") : "";
        if (text.length() > TEXT_CHARS_MAX) text = text.substring(0, TEXT_CHARS_MAX);
        return new Node(name, text, idOf(plan, MEMORY_BYTES), idOf(plan, SHUFFLE_BYTES), children);
    }

    private static long idOf(JsonNode plan, String figure) {
        for (JsonNode metric : plan.path("metrics")) {
            if (metric.path("name").asText().startsWith(figure))
                return metric.path("accumulatorId").asLong(NO_ID);
        }
        return NO_ID;
    }

    /// Takes the figures of a stage that has ended.
    void measured(JsonNode accumulables) {
        for (JsonNode each : accumulables) {
            String name = each.path("Name").asText("");
            if (name.startsWith(MEMORY_BYTES) || name.startsWith(SHUFFLE_BYTES)) {
                values.merge(each.path("ID").asLong(), each.path("Value").asLong(), Math::max);
            }
        }
    }

    /// The call that began a query, or its description; empty if the query is unknown.
    String nameOf(long query) {
        Plan plan = plans.get(query);
        return plan == null ? "" : plan.name();
    }

    /// The locations that a query reads.
    List<String> filesOf(long query) {
        Plan plan = plans.get(query);
        return plan == null ? List.of() : plan.files();
    }

    List<Run.Query> queries() {
        List<Run.Query> queries = new ArrayList<>();
        plans.forEach((id, plan) -> queries.add(new Run.Query(id, plan.name(), operator(plan.root()))));
        return queries;
    }

    private Operator operator(Node node) {
        List<Operator> children = new ArrayList<>();
        for (Node child : node.children()) children.add(operator(child));
        long memoryBytes = values.getOrDefault(node.memoryId(), 0L);
        return new Operator(node.name(), node.text(), memoryBytes, values.getOrDefault(node.shuffleId(), 0L), children);
    }
}
