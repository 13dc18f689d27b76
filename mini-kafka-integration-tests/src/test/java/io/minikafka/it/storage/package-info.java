/** The log on disk: retention, compaction, flushing, crashes, full disks and the file format. */
package io.minikafka.it.storage;
