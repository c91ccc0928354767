import type { RoomRun } from '#exam';
import type { CompiledLevel } from '#levels';
import { liveRoom } from './live-room.ts';
import type { LogUpdate, RunVerifier } from './run-verifier.ts';

export type Question =
  | { readonly t: 'loadLevel'; readonly key: string; readonly level: CompiledLevel }
  | { readonly t: 'verify'; readonly update: LogUpdate }
  | { readonly t: 'faults'; readonly seats: readonly string[] }
  | { readonly t: 'forget'; readonly key: string }
  | {
      readonly t: 'room';
      readonly level: CompiledLevel;
      readonly seed: number;
      readonly run: RoomRun;
      readonly oldestRules: number;
    };

export function answer(verifier: RunVerifier, question: Question): unknown {
  switch (question.t) {
    case 'loadLevel':
      return verifier.loadLevel(question.key, question.level);
    case 'verify':
      return verifier.verify(question.update);
    case 'faults':
      return verifier.faults(question.seats);
    case 'forget':
      return verifier.forget(question.key);
    case 'room':
      return liveRoom(question.level, question.seed, question.run, question.oldestRules);
  }
}
