package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The dialogs of the console that change something. */
final class Dialogs {
    /** Who can use a dialog, and where. */
    enum Needs {
        NOTHING,
        ADMIN,
        CLUSTER
    }

    /**
     * @param method that makes the change
     * @param open leaves the dialog ready for its last confirmation
     * @param done asserts that the change was made, exactly once
     * @param interfere is what somebody else does before the confirmation
     * @param respected asserts that the confirmation has covered nothing of that
     */
    record Dialog(
            String title,
            String method,
            Needs needs,
            Consumer<Scene> open,
            Consumer<Scene> done,
            Consumer<Scene> interfere,
            Consumer<Scene> respected) {}

    private static final String TOPIC = "{'topics':['@']}";
    private static final String GROUP = "{'groups':['@']}";
    private static final String ACL = "{'principal':'User:@','type':'TOPIC','name':'@','operation':'READ'}";

    private Dialogs() {}

    static List<Dialog> all() {
        return Stream.of(records(), topics(), groups(), queues(), schemas(), cluster(), access())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Dialog> records() {
        return List.of(
                writing(
                        "Produce",
                        s -> s.topic(3).visit("topics/@").click("#produce").type("value", "tea"),
                        1),
                writing(
                        "Send again",
                        s -> {
                            s.topic(1).write(1).visit("topics/@").click("tr[data-record] button");
                            s.browser().clickText("tr.details", "Send again");
                        },
                        2),
                writing(
                        "Send a job",
                        s -> s.queue().visit("queues/@").click("#send-job").type("key", "k"),
                        1),
                trimming(
                        "Delete records",
                        s -> s.visit("topics/@/partitions")
                                .click("[aria-label='Delete records of partition 0']")
                                .type("offset", "-1")
                                .accept("3 records")),
                trimming(
                        "Empty a topic",
                        s -> s.visit("topics/@")
                                .click("#empty-topic")
                                .see("#dangers", "3 records")
                                .type("confirm", "@")),
                new Dialog(
                        "Empty a topic that is replaced",
                        "deleteRecords",
                        Needs.NOTHING,
                        s -> s.topic(1)
                                .write(3)
                                .visit("topics/@")
                                .click("#empty-topic")
                                .see("#dangers", "3 records")
                                .type("confirm", "@"),
                        s -> assertThat(s.offset("earliest")).isEqualTo(3),
                        Dialogs::replaceTopic,
                        s -> assertThat(s.offset("earliest")).isZero()));
    }

    private static Dialog writing(String title, Consumer<Scene> open, int records) {
        return new Dialog(
                title,
                "produce",
                Needs.NOTHING,
                open,
                s -> assertThat(s.records()).isEqualTo(records),
                s -> s.call("deleteTopics", TOPIC),
                s -> assertThat(s.exists("metadata", TOPIC)).isFalse());
    }

    private static Dialog trimming(String title, Consumer<Scene> open) {
        Consumer<Scene> trimmed = s -> assertThat(s.offset("earliest")).isEqualTo(3);
        return new Dialog(
                title,
                "deleteRecords",
                Needs.NOTHING,
                s -> open.accept(s.topic(2).write(3)),
                trimmed,
                s -> s.write(5),
                trimmed);
    }

    private static void replaceTopic(Scene s) {
        s.call("deleteTopics", TOPIC);
        s.topic(1).write(3);
    }

    private static List<Dialog> topics() {
        return List.of(
                deletingTopic("Delete a topic that grows", s -> s.write(5)),
                deletingTopic("Delete a topic that is replaced", Dialogs::replaceTopic),
                new Dialog(
                        "Create a topic",
                        "createTopics",
                        Needs.NOTHING,
                        s -> s.visit("topics")
                                .click("#create-topic")
                                .type("name", "@")
                                .type("partitions", "2"),
                        s -> assertThat(s.partitions()).isEqualTo(2),
                        s -> s.topic(1),
                        s -> assertThat(s.partitions()).isEqualTo(1)),
                new Dialog(
                        "Add partitions",
                        "createPartitions",
                        Needs.NOTHING,
                        s -> s.topic(1)
                                .visit("topics/@/partitions")
                                .see("#logs tbody", "0")
                                .click("#add-partitions")
                                .type("partitions", "3")
                                .accept("from 1 to 3 partitions, which cannot be undone"),
                        s -> assertThat(s.partitions()).isEqualTo(3),
                        s -> s.call("createPartitions", "{'topics':[{'name':'@','partitions':2}]}"),
                        s -> assertThat(s.partitions()).isEqualTo(2)),
                new Dialog(
                        "Change a setting",
                        "alterConfigs",
                        Needs.NOTHING,
                        s -> s.topic(1)
                                .visit("topics/@/settings")
                                .click("[aria-label='Change max.message.bytes']")
                                .type("value", "5000"),
                        s -> assertThat(s.config("topics", "max.message.bytes")).isEqualTo("5000"),
                        s -> s.call("alterConfigs", "{'topics':[{'name':'@','set':{'max.message.bytes':'7000'}}]}"),
                        s -> assertThat(s.config("topics", "max.message.bytes")).isEqualTo("7000")));
    }

    private static Dialog deletingTopic(String title, Consumer<Scene> interfere) {
        return new Dialog(
                title,
                "deleteTopics",
                Needs.NOTHING,
                s -> s.topic(1)
                        .write(3)
                        .visit("topics/@")
                        .click("#delete-topic")
                        .see("#dangers", "(up to 3)")
                        .type("confirm", "@"),
                s -> assertThat(s.exists("metadata", TOPIC)).isFalse(),
                interfere,
                s -> assertThat(s.exists("metadata", TOPIC)).isTrue());
    }

    private static List<Dialog> groups() {
        return List.of(
                new Dialog(
                        "Reset offsets",
                        "alterOffsets",
                        Needs.NOTHING,
                        s -> s.topic(1)
                                .write(9)
                                .commit(5)
                                .visit("groups/@")
                                .see("main", "@-0")
                                .click("#reset")
                                .choose("to", "shift")
                                .type("number", "-2")
                                .click("#preview-reset")
                                .see("dialog tbody", "−2"),
                        s -> assertThat(committed(s)).isEqualTo(3),
                        s -> s.commit(8),
                        s -> assertThat(committed(s)).isEqualTo(8)),
                new Dialog(
                        "Delete a group",
                        "deleteGroups",
                        Needs.NOTHING,
                        s -> s.topic(1)
                                .write(1)
                                .commit(1)
                                .visit("groups/@")
                                .click("#delete-group")
                                .type("confirm", "@"),
                        s -> assertThat(committed(s)).isEqualTo(-1),
                        s -> s.call(
                                "consumerGroupHeartbeat",
                                "{'groupId':'@','memberId':'m','memberEpoch':0,'subscribedTopics':['@'],'owned':[]}"),
                        s -> assertThat(committed(s)).isEqualTo(1)));
    }

    private static long committed(Scene s) {
        return s.call("offsetFetch", "{'groupId':'@','partitions':[{'topic':'@','partition':0}]}")
                .findValue("offset")
                .asLong();
    }

    private static List<Dialog> queues() {
        return List.of(
                new Dialog(
                        "Create a queue",
                        "createQueue",
                        Needs.NOTHING,
                        s -> s.visit("queues")
                                .click("#create-queue")
                                .type("name", "@")
                                .type("topic", "@")
                                .type("dead-letters", "@-dead")
                                .type("deliveries", "7"),
                        s -> assertThat(s.config("groups", "share.delivery.count.limit"))
                                .isEqualTo("7"),
                        Scene::queue,
                        s -> assertThat(s.config("groups", "share.delivery.count.limit"))
                                .isNotEqualTo("7")),
                new Dialog(
                        "Purge",
                        "alterOffsets",
                        Needs.NOTHING,
                        s -> s.queue()
                                .write(3)
                                .visit("queues/@")
                                .click("#purge-queue")
                                .see("#dropped", "3 jobs")
                                .type("confirm", "@"),
                        s -> assertThat(jobs(s)).isZero(),
                        s -> s.write(5),
                        s -> assertThat(jobs(s)).isEqualTo(5)),
                new Dialog(
                        "Delete a queue",
                        "deleteGroups",
                        Needs.NOTHING,
                        s -> s.queue()
                                .write(3)
                                .visit("queues/@")
                                .click("#delete-queue")
                                .see("#dangers", "3 unfinished")
                                .type("confirm", "@"),
                        s -> assertThat(s.exists("describeQueues", GROUP)).isFalse(),
                        s -> s.write(5),
                        s -> assertThat(jobs(s)).isEqualTo(8)),
                settling("Retry", "[aria-label='Retry the dead letter 0:0']", 1, "discard"),
                settling("Discard", "[aria-label='Discard the dead letter 0:0']", 0, "retry"),
                new Dialog(
                        "Redrive",
                        "settleDeadLetters",
                        Needs.NOTHING,
                        s -> s.queue()
                                .deadLetter()
                                .deadLetter()
                                .visit("queues/@")
                                .click("#redrive")
                                .see("#effect", "2 dead letters"),
                        s -> assertThat(s.records()).isEqualTo(2),
                        Scene::deadLetter,
                        s -> assertThat(s.pendingLetters()).isOne()));
    }

    private static long jobs(Scene s) {
        return s.call("describeQueues", GROUP).findValue("lag").asLong();
    }

    private static Dialog settling(String title, String button, int copies, String other) {
        return new Dialog(
                title,
                "settleDeadLetters",
                Needs.NOTHING,
                s -> s.queue().deadLetter().visit("queues/@").click(button).see("#effect", "@-dead"),
                s -> assertThat(List.of(s.records(), (int) s.pendingLetters())).containsExactly(copies, 0),
                s -> s.call("settleDeadLetters", "{'groupId':'@','action':'" + other + "'}"),
                s -> {
                    assertThat(s.see("dialog", "just been retried or discarded").records())
                            .isEqualTo(1 - copies);
                    assertThat(s.browser().textOf("#effect")).isEmpty();
                });
    }

    private static List<Dialog> schemas() {
        return List.of(
                new Dialog(
                        "Add a version",
                        "registerSchema",
                        Needs.NOTHING,
                        s -> {
                            s.schema("int")
                                    .visit("schemas/@-value")
                                    .click("#add-version")
                                    .type("schema", "\"long\"")
                                    .click("#check");
                            s.browser().awaitAny(Scene.SUBMIT + ":enabled");
                        },
                        s -> assertThat(versions(s)).isEqualTo(2),
                        s -> s.schema("string"),
                        s -> assertThat(versions(s)).isEqualTo(2)),
                new Dialog(
                        "Delete a subject",
                        "deleteSchemas",
                        Needs.NOTHING,
                        s -> s.schema("int")
                                .visit("schemas/@-value")
                                .click("#delete-subject")
                                .see("#effect", "This hides"),
                        s -> assertThat(versions(s)).isZero(),
                        s -> s.schema("string"),
                        s -> assertThat(versions(s)).isEqualTo(2)),
                new Dialog(
                        "Change the compatibility",
                        "alterSubjects",
                        Needs.NOTHING,
                        s -> s.schema("int")
                                .visit("schemas/@-value")
                                .click("#level")
                                .choose("level", "FULL"),
                        s -> assertThat(level(s)).isEqualTo("FULL"),
                        s -> s.call("alterSubjects", "{'subject':'@-value','compatibility':'FORWARD'}"),
                        s -> assertThat(level(s)).isEqualTo("FORWARD")));
    }

    private static long versions(Scene s) {
        return s.call("listSchemas", "{}").findValuesAsText("subject").stream()
                .filter(s.named("@-value")::equals)
                .count();
    }

    private static String level(Scene s) {
        return s.call("describeSubjects", "{'subject':'@-value'}")
                .at("/subjects/0/compatibility")
                .asText();
    }

    private static List<Dialog> cluster() {
        return List.of(
                new Dialog(
                        "Abort a transaction",
                        "abortTransaction",
                        Needs.ADMIN,
                        s -> {
                            begin(
                                    s.topic(1),
                                    s.call("initProducerId", "{'transactionalId':'@','transactionTimeoutMs':900000}"));
                            s.visit("transactions").click("[aria-label='Abort the transaction of @']");
                        },
                        s -> assertThat(transaction(s).get("startMs").asLong()).isEqualTo(-1),
                        s -> begin(s, s.call("endTxn", "{" + producer(transaction(s)) + ",'committed':true}")),
                        s -> assertThat(transaction(s).get("state").asText()).isEqualTo("ongoing")),
                new Dialog(
                        "Move partitions",
                        "reassignPartitions",
                        Needs.CLUSTER,
                        s -> {
                            s.call("createTopics", "{'topics':[{'name':'@','partitions':1,'replicationFactor':3}]}");
                            s.visit("topics/@/partitions")
                                    .click("#move-partitions")
                                    .type("replicas", "2")
                                    .see("#move-summary", "This changes 1");
                        },
                        s -> awaitReplicas(s, 2),
                        s -> {
                            s.call("reassignPartitions", "{'partitions':[{'topic':'@','partition':0,'replicas':[1]}]}");
                            awaitReplicas(s, 1);
                        },
                        s -> awaitReplicas(s.see("#dangers", "has just been moved"), 1)),
                new Dialog(
                        "Cancel the moves",
                        "reassignPartitions",
                        Needs.CLUSTER,
                        s -> beginMove(s).visit("topics/@/partitions").click("#cancel-moves"),
                        s -> awaitReplicas(s, 1),
                        s -> {
                            s.call(
                                    "reassignPartitions",
                                    "{'partitions':[{'topic':'@','partition':0,'replicas':[1,2,3]}]}");
                            awaitReplicas(s, 3);
                        },
                        s -> awaitReplicas(s.see("#dangers", "has just been moved"), 3)),
                new Dialog(
                        "Promote a mirror",
                        "alterMirror",
                        Needs.ADMIN,
                        s -> {
                            s.sourceRpc().createWith(s.name(), List.of("a"));
                            s.call("createMirror", "{'name':'@','source':'" + s.source() + "','topicPattern':'@'}");
                            s.visit("mirrors/@")
                                    .see("tr[data-key='@']", "copying")
                                    .click("#promote");
                        },
                        s -> s.browser()
                                .await()
                                .until(d -> s.own("describeMirrors", "mirrors")
                                        .get(0)
                                        .get("state")
                                        .asText()
                                        .equals("PROMOTED")),
                        s -> {
                            s.call("alterMirror", "{'name':'@','action':'PROMOTE','force':true}");
                            s.call("alterMirror", "{'name':'@','action':'DELETE'}");
                        },
                        s -> assertThat(s.browser().textOf("dialog .error")).contains(s.name())));
    }

    private static JsonNode transaction(Scene s) {
        return s.call("describeTransactions", "{'transactionalIds':['@']}").at("/transactions/0");
    }

    private static String producer(JsonNode ids) {
        return "'transactionalId':'@','producerId':" + ids.get("producerId") + ",'producerEpoch':"
                + ids.get("producerEpoch");
    }

    private static void begin(Scene s, JsonNode ids) {
        s.call(
                "produce",
                "{'acks':'all'," + producer(ids)
                        + ",'partitions':[{'topic':'@','partition':0,'baseSequence':0,'records':[{'value':'v'}]}]}");
    }

    /** Adds a replica that is copied too slowly to get in sync. */
    private static Scene beginMove(Scene s) {
        s.call("createTopics", "{'topics':[{'name':'@','partitions':1,'replicationFactor':1}]}");
        for (int i = 0; i < 8; i++) {
            s.call(
                    "produce",
                    "{'partitions':[{'topic':'@','partition':0,'records':[{'value':'" + "v".repeat(600_000) + "'}]}]}");
        }
        int leader = s.call("metadata", TOPIC).findValue("leader").asInt();
        s.call(
                "reassignPartitions",
                "{'partitions':[{'topic':'@','partition':0,'replicas':" + List.of(leader, leader == 1 ? 2 : 1) + "}]}");
        return s;
    }

    private static void awaitReplicas(Scene s, int count) {
        s.browser()
                .await()
                .until(d -> s.call("metadata", TOPIC).findValue("replicas").size() == count);
    }

    private static List<Dialog> access() {
        Consumer<Scene> deleteUser = s -> s.call("deleteUser", "{'name':'@'}");
        Consumer<Scene> hasNoUser =
                s -> assertThat(s.own("describeUsers", "users")).isEmpty();
        Consumer<Scene> addToken = s -> s.call("createToken", "{'user':'@'}");
        Consumer<Scene> hasOneToken = s -> assertThat(tokens(s)).hasSize(1);
        Consumer<Scene> addAcl = s -> s.call("createAcls", "{'acls':[" + ACL + "]}");
        Consumer<Scene> hasOneAcl =
                s -> assertThat(s.own("describeAcls", "acls")).hasSize(1);
        return List.of(
                new Dialog(
                        "Add a user",
                        "createUser",
                        Needs.ADMIN,
                        s -> s.visit("access")
                                .click("#add-user")
                                .type("name", "@")
                                .type("password", "a chosen password"),
                        s -> assertThat(s.own("describeUsers", "users")).hasSize(1),
                        Scene::user,
                        s -> s.see("dialog .error", "@")),
                new Dialog(
                        "New password",
                        "changePassword",
                        Needs.ADMIN,
                        s -> s.user()
                                .visit("access")
                                .click("[aria-label='New password: @']")
                                .type("password", "a chosen password"),
                        s -> s.see("#notices", "The password of @ is changed"),
                        deleteUser,
                        hasNoUser),
                new Dialog(
                        "New token",
                        "createToken",
                        Needs.ADMIN,
                        s -> s.user().visit("access").click("[aria-label='New token: @']"),
                        hasOneToken,
                        addToken,
                        hasOneToken),
                new Dialog(
                        "Revoke a token",
                        "deleteToken",
                        Needs.ADMIN,
                        s -> {
                            addToken.accept(s.user());
                            s.visit("access")
                                    .click("[aria-label='Revoke: token "
                                            + tokens(s).get(0).get("id").asText() + "']");
                        },
                        s -> assertThat(tokens(s)).isEmpty(),
                        addToken,
                        hasOneToken),
                new Dialog(
                        "Remove a user",
                        "deleteUser",
                        Needs.ADMIN,
                        s -> s.user()
                                .visit("access")
                                .click("[aria-label='Remove: user @']")
                                .type("confirm", "@"),
                        hasNoUser,
                        deleteUser,
                        s -> s.see("dialog .error", "@")),
                new Dialog(
                        "Add an ACL",
                        "createAcls",
                        Needs.ADMIN,
                        s -> s.user()
                                .topic(1)
                                .visit("access")
                                .see("#users", "@")
                                .click("#add-acl")
                                .type("user", "@")
                                .type("name", "@")
                                .choose("operation", "READ"),
                        hasOneAcl,
                        addAcl,
                        hasOneAcl),
                new Dialog(
                        "Remove an ACL",
                        "deleteAcls",
                        Needs.ADMIN,
                        s -> {
                            addAcl.accept(s.user());
                            s.visit("access").click("[aria-label^='Remove: @ may']");
                        },
                        s -> assertThat(s.own("describeAcls", "acls")).isEmpty(),
                        s -> s.call("createAcls", "{'acls':[" + ACL.replace("READ", "WRITE") + "]}"),
                        hasOneAcl),
                new Dialog(
                        "Allow this",
                        "createAcls",
                        Needs.ADMIN,
                        s -> {
                            s.brokers().refuse(s.named("not-@"));
                            s.visit("access").click("[aria-label^='Allow this'][aria-label*='not-@']");
                        },
                        hasOneAcl,
                        s -> s.call(
                                "createAcls",
                                "{'acls':[{'principal':'User:ann','type':'TOPIC','name':'not-@','operation':'ALL','permission':'DENY'}]}"),
                        s -> hasOneAcl.accept(s.see("dialog .error", "overrides all that allow"))),
                new Dialog(
                        "Change a quota",
                        "alterQuotas",
                        Needs.ADMIN,
                        s -> setQuota(s, "producer_byte_rate")
                                .visit("access")
                                .click("[aria-label='Change: quota of client id @']")
                                .type("consumer_byte_rate", "5000"),
                        s -> assertThat(quotas(s)).contains("5000", "7000"),
                        s -> setQuota(s, "consumer_byte_rate"),
                        s -> assertThat(quotas(s)).doesNotContain("5000")),
                new Dialog(
                        "Add a quota",
                        "alterQuotas",
                        Needs.ADMIN,
                        s -> s.visit("access")
                                .click("#add-quota")
                                .type("clientId", "@")
                                .type("producer_byte_rate", "5000"),
                        s -> assertThat(quotas(s)).contains("5000"),
                        s -> setQuota(s, "producer_byte_rate"),
                        s -> assertThat(quotas(s)).contains("7000")),
                new Dialog(
                        "Remove a quota",
                        "alterQuotas",
                        Needs.ADMIN,
                        s -> setQuota(s, "producer_byte_rate")
                                .visit("access")
                                .click("[aria-label='Remove: quota of client id @']"),
                        s -> assertThat(quotas(s)).isEqualTo("[]"),
                        s -> setQuota(s, "consumer_byte_rate"),
                        s -> assertThat(quotas(s)).contains("consumer_byte_rate")));
    }

    private static JsonNode tokens(Scene s) {
        return s.own("describeUsers", "users").get(0).get("tokens");
    }

    private static Scene setQuota(Scene s, String limit) {
        s.call("alterQuotas", "{'changes':[{'clientId':'@','set':{'" + limit + "':7000}}]}");
        return s;
    }

    private static String quotas(Scene s) {
        return s.own("describeQuotas", "quotas").toString();
    }
}
