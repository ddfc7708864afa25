package io.namesrv.core.data;

import java.util.List;

/**
 * The result of a dismissal of the topics that a master lacks.
 *
 * @param ofApplications the topics of applications among them
 * @param change removes the topics from the group; empty if the group has no master
 */
public record TopicDismissal(List<String> ofApplications, RouteChange change) {}
