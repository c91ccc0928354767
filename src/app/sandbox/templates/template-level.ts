import type { CompiledLevel } from '#levels';
import {
  createClusterLevel,
  createEmptyRacksLevel,
  createSession,
  SANDBOX_SEED,
  type Session,
} from '#session';
import { type SandboxTemplateId, toSandboxLevelId } from '../../platform/routes/sandbox-ids.ts';
import { templateDescriptions } from './descriptions.ts';

/** Returns a template as a level with all consoles, no objectives and no planned faults. */
export function createTemplateLevel(
  id: SandboxTemplateId,
  texts: CompiledLevel['texts'] = {},
): CompiledLevel {
  const create = id === 'empty-racks' ? createEmptyRacksLevel : createClusterLevel;
  return { ...create(templateDescriptions[id], toSandboxLevelId(id)), texts };
}

/** Starts a run of a template. Works without a browser, for tests, screenshots and benchmarks. */
export function createTemplateSession(id: SandboxTemplateId): Session {
  return createSession({ level: createTemplateLevel(id), seed: SANDBOX_SEED });
}
