import { levelIndex } from 'virtual:levels';
import { expect, it } from 'vitest';
import { handbookPages } from '../../../src/app/handbook/pages.ts';
import {
  findTopicOfFinding,
  findTopicOfLevel,
  loadTopicSlide,
} from '../../../src/app/platform/progress/find-topic.ts';
import { TOPICS } from '../../../src/app/platform/progress/topics.ts';

it('every topic is a slide, and nothing belongs to two topics', async () => {
  for (const topic of Object.keys(TOPICS)) expect(await loadTopicSlide(topic), topic).not.toBeNull();
  const keys = Object.values(TOPICS).flatMap((contents) =>
    Object.entries(contents).flatMap(([group, names]) => names.map((name: string) => `${group}.${name}`)),
  );
  expect(keys.filter((key, index) => keys.indexOf(key) !== index)).toEqual([]);
  const named = Object.values(TOPICS).flatMap(({ page = [] }) => page);
  expect(named.filter((id) => !handbookPages.some((page) => page.id === id))).toEqual([]);
  expect(await loadTopicSlide('hardware/power')).toMatchObject({ route: { moduleId: 'hardware', page: 2 } });
  expect([await loadTopicSlide('hardware/retired'), await loadTopicSlide('retired/power')]).toEqual([
    null,
    null,
  ]);
});

it('every built-in level has a topic, so each of its findings has one', () => {
  expect(levelIndex.map(({ id }) => id).filter((id) => findTopicOfLevel(id) === null)).toEqual([]);
});

const fibreChannel = { type: 'connectCable', cableKind: 'fc', from: 'NODE1/hba2', to: 'ARRAY1/b0' } as const;

it.each([
  [{ id: 'weakness.singleFeed' }, '03-one-road-too-few', 'hardware/power'],
  [{ id: 'step.connectCable', step: fibreChannel }, '02-two-of-everything', 'hardware/storage'],
  [{ id: 'outage.moveGroup' }, '03-one-road-too-few', 'why-clusters/downtime'],
  [{ id: 'cause.paused', causeKind: 'nodePaused' }, '06-somebody-elses-cluster', 'node-lifecycle/pause'],
  [{ id: 'wrongDiagnosis' }, '28-the-red-light', 'troubleshooting-clusters/evidence'],
  [{ id: 'waiting' }, '05-a-log-that-lies', 'quorum/quorum-disk'],
  [{ id: 'weakness.nodePaused' }, '70-patch-with-a-drain', 'current-clusters/drain'],
  [{ id: 'unsafe.powerCut' }, '02-my-level', 'hardware/power'],
  [{ id: 'waiting' }, '02-my-level', null],
] as const)('finds the topic of %o in %s', (finding, levelId, topic) => {
  expect(findTopicOfFinding(finding, levelId)).toBe(topic);
});
