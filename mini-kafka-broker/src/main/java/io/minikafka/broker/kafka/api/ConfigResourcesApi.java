package io.minikafka.broker.kafka.api;

import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.config.ConfigViews;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.wire.message.ListConfigResourcesRequest;
import io.minikafka.wire.message.ListConfigResourcesResponse;
import io.minikafka.wire.message.ListConfigResourcesResponse.ConfigResource;
import java.util.ArrayList;

/** ListConfigResources: lists what has configs, which are the topics, some groups, this broker and its loggers. */
record ConfigResourcesApi(TopicRegistry registry, ConfigViews configs, int brokerId) {
    void addTo(KafkaHandlers handlers) {
        handlers.add(
                ListConfigResourcesRequest.API,
                (request, call) -> call.reply(resources(
                        call.client().access().ofCluster(AclOperation.DESCRIBE_CONFIGS), request, call.version())));
    }

    private ListConfigResourcesResponse resources(Access access, ListConfigResourcesRequest request, int version) {
        ListConfigResourcesResponse answer = new ListConfigResourcesResponse();
        answer.configResources = new ArrayList<>();
        if (version == 0) { // asks for subscriptions to client metrics, which do not exist here
            return answer;
        }
        if (isAsked(request, ConfigCodes.TOPIC)) {
            registry.topics(access)
                    .keySet()
                    .forEach(topic -> answer.configResources.add(resource(ConfigCodes.TOPIC, topic)));
        }
        if (isAsked(request, ConfigCodes.GROUP)) {
            configs.groups(access).forEach(group -> answer.configResources.add(resource(ConfigCodes.GROUP, group)));
        }
        for (byte type : new byte[] {ConfigCodes.BROKER, ConfigCodes.LOGGERS}) {
            if (isAsked(request, type)) {
                answer.configResources.add(resource(type, Integer.toString(brokerId)));
            }
        }
        return answer;
    }

    private static boolean isAsked(ListConfigResourcesRequest request, byte type) {
        for (byte asked : request.resourceTypes) {
            if (asked == type) {
                return true;
            }
        }
        return request.resourceTypes.length == 0;
    }

    private static ConfigResource resource(byte type, String name) {
        ConfigResource resource = new ConfigResource();
        resource.resourceType = type;
        resource.resourceName = name;
        return resource;
    }
}
