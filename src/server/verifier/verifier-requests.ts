import type { Design } from '#domain';
import type { LabRun } from '#exam';
import type { CompiledLevel } from '#levels';
import { evaluateDesign } from '#session';
import { type AnalysisRequest, analyzeAttempt } from './analyze-attempt.ts';
import { buildOwnYear, type OwnYearRequest } from './build-own-year.ts';
import { replayExamLab } from './replay-exam-lab.ts';
import type { LogUpdate, RunVerifier } from './run-verifier.ts';

export type VerifierRequest =
  | { readonly t: 'loadLevel'; readonly key: string; readonly level: CompiledLevel }
  | { readonly t: 'verify' | 'grade'; readonly update: LogUpdate }
  | { readonly t: 'faults'; readonly seats: readonly string[] }
  | { readonly t: 'initialFaults'; readonly level: CompiledLevel; readonly seed: number }
  | { readonly t: 'isWaiting'; readonly seat: string }
  | { readonly t: 'design'; readonly level: CompiledLevel; readonly design: Design }
  | ({ readonly t: 'ownYear' } & OwnYearRequest)
  | ({ readonly t: 'analyze' } & AnalysisRequest)
  | { readonly t: 'forget'; readonly key: string }
  | {
      readonly t: 'room';
      readonly level: CompiledLevel;
      readonly seed: number;
      readonly run: LabRun;
      readonly oldestRules: number;
    };

export function handleVerifierRequest(verifier: RunVerifier, request: VerifierRequest): unknown {
  switch (request.t) {
    case 'loadLevel':
      return verifier.loadLevel(request.key, request.level);
    case 'verify':
      return verifier.verify(request.update);
    case 'grade':
      return verifier.gradeAsItStands(request.update);
    case 'faults':
      return verifier.faults(request.seats);
    case 'initialFaults':
      return verifier.initialFaults(request.level, request.seed);
    case 'isWaiting':
      return verifier.isWaiting(request.seat);
    case 'design':
      return evaluateDesign(request.level, request.design).scores;
    case 'ownYear':
      return buildOwnYear(request);
    case 'analyze':
      return analyzeAttempt(request);
    case 'forget':
      return verifier.forget(request.key);
    case 'room':
      return replayExamLab(request.level, request.seed, request.run, request.oldestRules);
  }
}
