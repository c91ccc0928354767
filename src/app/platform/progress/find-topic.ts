import { loadModule } from 'virtual:learning-path';
import type { CauseKind, Command } from '#domain';
import type { Finding } from '#session';
import { moduleRoute } from '../routes/module-route.ts';
import { findModule, findModuleOfLevel } from './course-order.ts';
import { TOPICS } from './topics.ts';

/** A finding, of which the ID is enough. The other fields select a more specific topic. */
export interface TopicSubject {
  readonly id: string;
  readonly step?: Command | null;
  /** The kind of the cause that was not fixed. */
  readonly causeKind?: CauseKind | undefined;
}

const topicsByKey = new Map(
  Object.entries(TOPICS).flatMap(([topic, contents]) =>
    Object.entries(contents).flatMap(([group, names]: [string, readonly (string | number)[]]) =>
      names.map((name): [string, string] => [`${group}.${name}`, topic]),
    ),
  ),
);

const findTopic = (group: string, name: string | number | undefined) => topicsByKey.get(`${group}.${name}`);

/** Returns the main topic of a built-in level, or null for a custom level. */
export const findTopicOfLevel = (levelId: string): string | null =>
  (findModuleOfLevel(levelId) && findTopic('lab', Number.parseInt(levelId, 10))) ?? null;

/** Returns the topic of a question's first fact or, failing that, of its handbook page. */
export const findTopicOfSource = (fact: string | undefined, page: string | undefined): string | null =>
  findTopic('fact', fact) ?? findTopic('page', page) ?? null;

/** Returns the command that a finding is about: the trainee's, or else the one that was due. */
export const findCommandOf = ({ action, advice }: Finding): Command | null =>
  action ?? advice?.at(-1)?.command ?? null;

/** The findings that are taught by the topic of their command. */
const BY_COMMAND = ['step', 'outage', 'deadEnd', 'wiring', 'conflict', 'damage'];

function findSpecificTopic({ id, step, causeKind }: TopicSubject): string | undefined {
  const [group = '', name] = id.replace(/^(unfinished|notBegun)\./, '').split('.');
  if (name === undefined) return findTopic('other', group);
  if (group === 'cause') return findTopic(group, causeKind);
  // A second feed does not help against the power button.
  if (name === 'powerCut' && step?.type.endsWith('PowerButton')) return findTopic(group, 'keepRunning');
  if (!BY_COMMAND.includes(group)) return findTopic(group, name);
  return (
    findTopic('step', step?.type === 'connectCable' ? step.cableKind : name) ?? findTopic('step', step?.type)
  );
}

/**
 * Returns the topic that teaches how to avoid a finding, or else the main topic of its level. A module that needs no
 * other uses only its own topics. Null only in a custom level.
 */
export function findTopicOfFinding(finding: TopicSubject, levelId: string): string | null {
  const specific = findSpecificTopic(finding);
  const module = findModuleOfLevel(levelId);
  const isOutside = module?.standalone === true && specific?.startsWith(`${module.id}/`) === false;
  return specific === undefined || isOutside ? findTopicOfLevel(levelId) : specific;
}

/** Loads a topic's slide and the route to it. Returns null if this release has no such slide. */
export async function loadTopicSlide(topic: string) {
  const [moduleId = '', screenId] = topic.split('/');
  const screens = findModule(moduleId) === undefined ? [] : (await loadModule(moduleId)).introduction;
  const screen = screens.find(({ id }) => id === screenId);
  if (screen === undefined) return null;
  const route = moduleRoute(moduleId, 'introduction', { page: screens.indexOf(screen) + 1 });
  return { screen, route };
}

export type TopicSlide = NonNullable<Awaited<ReturnType<typeof loadTopicSlide>>>;
