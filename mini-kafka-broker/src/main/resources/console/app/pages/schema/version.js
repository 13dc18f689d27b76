// @ts-check
import { BrokerError, call } from '../../api.js';
import { h } from '../../dom.js';
import { prettyJson } from '../../json.js';
import { link } from '../../router.js';

/**
 * What the pages and dialogs about the versions of a subject share.
 *
 * @typedef {{subject: string, version: number, name?: string}} Reference
 * @typedef {{schemaType: string, schema: string, references?: Reference[]}} Schema
 * @typedef {Reference & Schema & {id: number, guid: string, deleted?: boolean, violations?: string[], unusable?: string}} Version
 */

const SUBJECT_NOT_FOUND = 40401;
const SCHEMA_NOT_FOUND = 40403;
const NOT_PERMITTED = 42205;

/**
 * @param {string} subject
 * @returns {string | undefined} the topic whose permissions apply, unless only the registry can tell
 */
export function topicOf(subject) {
    return /^(.+)-(?:key|value)$/.exec(subject)?.[1];
}

/** @param {Reference} version */
export function versionLink({ subject, version }) {
    return link(['schemas', subject], { version: String(version) });
}

/**
 * @param {string} subject
 * @param {AbortSignal} signal
 * @returns {Promise<Version[]>} with the soft-deleted ones, and without their texts; none if there is no such subject
 */
export async function versionsOf(subject, signal) {
    return (await call('listSchemas', { subject, deleted: true }, signal).catch(nullIfNotFound))?.versions ?? [];
}

/** @param {unknown} error of a call for a subject or a schema */
export function nullIfNotFound(error) {
    if (error instanceof BrokerError && [SUBJECT_NOT_FOUND, SCHEMA_NOT_FOUND].includes(error.code)) return null;
    throw error;
}

/** @param {unknown} error whether it can mean that the subject has other versions than the call expects */
export function mayBeOutdated(error) {
    return error instanceof BrokerError && error.code === NOT_PERMITTED;
}

/**
 * Whether two results of {@link versionsOf} are equal.
 *
 * @param {Version[]} before
 * @param {Version[]} now
 */
export function areSame(before, now) {
    return JSON.stringify(before) === JSON.stringify(now);
}

/** @param {Schema} version */
export function textOf({ schemaType, schema }) {
    return schemaType === 'PROTOBUF' ? schema : prettyJson(schema);
}

/** @param {Schema} version as a diff compares it */
export function textWithReferences(version) {
    return [...(version.references ?? []).map((r) => `${r.name} = ${r.subject}:${r.version}`), textOf(version)].join('\n');
}

/**
 * @param {string} text
 * @param {string} kind
 */
export function badge(text, kind) {
    return h('span', { class: 'badge', 'data-kind': kind }, text);
}
