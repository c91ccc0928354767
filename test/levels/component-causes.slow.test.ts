import { expect, it } from 'vitest';
import { causeKinds } from '#domain';
import { isPossibleCause, listCauseComponents, listIncidentComponents } from '#domain/selectors';
import { createSession, instantiateLevel } from '#session';
import { listComponentCauses } from '../../src/app/play/room/incident/component-causes.ts';
import { caseIds, wrappingUpSession } from '../support/cases.ts';
import { getBuiltInLevel } from './support.ts';

const SEEDS = 40;

it.each(caseIds)('every component that is a correct answer in %s offers a correct cause', (id) => {
  const level = getBuiltInLevel(id);
  const { world } = createSession({ level, seed: 1 }).frame();
  const components = listIncidentComponents(world);
  const declared = Array.from(
    { length: SEEDS },
    (_, seed) => instantiateLevel(level, seed + 1).setup.causes ?? [],
  ).flat();
  // A cause without components is reported under the object that its fault has struck.
  const struck = declared.some((cause) => cause.components.length === 0)
    ? (wrappingUpSession(id, 1).frame().world.goal.incident?.causes ?? [])
    : [];
  const answers = [
    ...declared,
    ...struck.map((cause) => ({ ...cause, components: listCauseComponents(cause) })),
  ];
  const missing = answers.flatMap(({ components: names, kind, otherKinds = [] }) =>
    components
      .filter(({ name }) => names.includes(name))
      .filter(
        (one) => ![kind, ...otherKinds].some((cause) => listComponentCauses(world, one)?.includes(cause)),
      )
      .map(({ name }) => `${name}: ${kind}`),
  );
  expect([...new Set(missing)]).toEqual([]);
  // A short list would reward a guess.
  for (const component of components) {
    const offered = (listComponentCauses(world, component) ?? causeKinds).filter((one) =>
      isPossibleCause(world, one),
    );
    expect(new Set(offered).size, component.name).toBeGreaterThanOrEqual(4);
  }
});
