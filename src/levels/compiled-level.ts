import type { Clue, Command, DowntimeKind, Medal, WorldSetup, YearPlan } from '#domain';
import type { RiskReportingMode, StepCondition } from '#domain/selectors';
import type { ColleagueMistakeRef } from './colleague-text.ts';
import type { ConsoleId } from './console-ids.ts';
import type { CourseMetadata } from './course-metadata.ts';
import type { TaskDefinition } from './tasks/task-types.ts';
import type { LevelText } from './text-schema.ts';

/** A level that passed every check and can be played. */
export interface CompiledLevel {
  readonly id: string;
  /**
   * A hash of everything that determines a run, excluding text and the solution. Saves store it to detect
   * changes.
   */
  readonly hash: string;
  readonly setup: WorldSetup;
  /** The service period over which availability is calculated. */
  readonly horizonMs: number;
  /** The available consoles, in menu order. */
  readonly tools: readonly ConsoleId[];
  readonly objectives: readonly ObjectiveDisplayData[];
  readonly certification: readonly string[];
  /** Marks a skills test, which disables undo and the coach. */
  readonly isTest?: true;
  /** Teams can play the level although it is not a case. */
  readonly isTeamLab?: true;
  /**
   * Whether the coach starts automatically or is offered at the start. If absent, it is available from the
   * menu.
   */
  readonly coach?: 'on' | 'offered';
  /** Starts with only the racks and a diagram, and introduces each panel when it is first needed. */
  readonly hasGradualPanels?: true;
  /** Whether the lab only shows something, so that there is no job to do on one's own. */
  readonly isGuidedTour?: true;
  /** How much the "At risk" indicator reports. Defaults to full monitoring. */
  readonly monitoring?: RiskReportingMode;
  /** Allows the cluster view to show facts that no console shows. Absent in troubleshooting levels. */
  readonly showsInternals?: true;
  /** The year in production that a challenge offers. It does not affect the challenge, so the hash omits it. */
  readonly yearPlan?: YearPlan;
  /** The files in `C:\Scripts`. Only the consoles read them, so the hash omits them. */
  readonly scripts?: readonly LevelScript[];
  readonly reference: readonly CompiledScriptStep[];
  /** Par for one seed under the rules with which the level was stored. Present only if `reference` no longer works. */
  readonly archivedParUserMs?: number;
  /** Other valid solutions, whose planned outages par also covers. Absent if the level defines none. */
  readonly alternatives?: readonly ScriptVariation[];
  /** Plausible mistakes that the debrief explains. Absent if the level defines none. */
  readonly tempting?: readonly ScriptedMistake[];
  /** The steps that correct each mistake that a colleague can make. Absent if there are none. */
  readonly colleagueFixes?: readonly ColleagueFix[];
  /** The setup steps that run before time 0, or null if there are none. */
  readonly past: LevelSetupSteps | null;
  /** The variant pools. Absent if the level has no variants or has already been instantiated for a seed. */
  readonly twists?: readonly VariantPool[];
  /** The IDs of the variants that the seed selected. */
  readonly drawn?: readonly string[];
  /** Maps each selected variant without setup steps to the fault or colleague action that triggers it. */
  readonly brings?: Readonly<Record<string, string>>;
  /** The clues to each cause of a case, keyed by cause ID. */
  readonly clues?: Readonly<Record<string, readonly Clue[]>>;
  /** Marks a performance task, which has no objectives and is graded by these checks. */
  readonly task?: TaskDefinition;
  /** Level text, keyed by language code. */
  readonly texts: Readonly<Record<string, LevelText>>;
}

export interface LevelScript {
  readonly for?: string | undefined;
  readonly computer: string;
  readonly name: string;
  readonly text: string;
}

/** Display data for an objective. Its completion condition is in the level's `setup`. */
export interface ObjectiveDisplayData {
  readonly id: string;
  /** The number of hints. */
  readonly hints: number;
  /** The ordered checklist for the objective. Absent for a single-step objective. */
  readonly steps?: readonly ObjectiveStep[];
  /** Set if the coach states only the goal until the trainee asks for help. */
  readonly isSolo?: true;
}

/** An item in an objective's checklist, checked off automatically when its condition is met. */
export interface ObjectiveStep {
  readonly id: string;
  readonly need: StepCondition;
  /** Set if the coach states only the goal until the trainee asks for help. */
  readonly solo?: true | undefined;
}

export interface ColleagueFix extends ColleagueMistakeRef {
  readonly script: readonly CompiledScriptStep[];
}

/** Commands that run before the level starts, beginning at time `-lengthMs`. */
export interface LevelSetupSteps {
  readonly steps: readonly CompiledScriptStep[];
  readonly lengthMs: number;
}

/** A set of variants from which each run selects `draw`. */
export interface VariantPool {
  readonly draw: number;
  readonly from: readonly LevelVariant[];
}

/** A version of a level that the seed can select. It adds setup steps, faults or colleague actions. */
export interface LevelVariant extends Pick<WorldSetup, 'faults' | 'colleagues'> {
  readonly id: string;
  readonly past: readonly CompiledScriptStep[];
}

/** A compiled level including its faulty runs, which are used for validation and not sent to the browser. */
export interface LevelWithFaultyRuns extends CompiledLevel {
  readonly blunders: readonly FaultyRun[];
  /** The topic, duration and difficulty. The browser finds those of a built-in level in the level index. */
  readonly course?: CourseMetadata;
}

/** A script step. Its command is submitted as soon as its wait conditions are met. */
export interface CompiledScriptStep {
  /** The name that faulty runs use to refer to this step. Empty if the step is unnamed. */
  readonly name: string;
  /** Limits the step to runs with this variant. */
  readonly for?: string;
  /** The delay after the previous step. */
  readonly waitMs: number;
  /** The maximum time to wait for the command to be allowed. After that, a rejection is final. */
  readonly patienceMs: number;
  /** The ID of an objective that must be met before the step runs. */
  readonly untilObjective: string | null;
  /** The ID of a fault or colleague action that must occur before the step runs. */
  readonly untilFault?: string;
  /**
   * The command to submit. Its fields can contain `{hit}` (the latest fault's target) and `{survivor}` (the
   * other node), which resolve at run time.
   */
  readonly command: Command;
}

/** A script that contains a deliberate mistake. */
export type ScriptedMistake = ScriptVariation;

/** A modified copy of the reference solution. */
export interface ScriptVariation {
  readonly id: string;
  /** The variant to which this script applies. */
  readonly for?: string;
  /** Marks a challenge's design whose scores are shown as a record, and whose parts and cables are not. */
  readonly isRecord?: true;
  readonly script: readonly CompiledScriptStep[];
}

/** A scripted mistake and its expected result. */
export interface FaultyRun extends ScriptedMistake {
  readonly expect: {
    readonly outcome: 'won' | 'lost';
    readonly medal: Medal | null;
    readonly loss: { readonly kind: DowntimeKind; readonly userMinutes: number } | null;
    readonly refused: string | null;
    readonly unmet: readonly string[];
  };
}

/** The parsed but unchecked files of a level folder. Missing files are undefined. */
export interface UncheckedLevelData {
  readonly level: unknown;
  readonly solution: unknown;
  readonly blunders: unknown;
  /** The scripts from `levels/presets` that the level uses, by name. */
  readonly presets?: Readonly<Record<string, unknown>>;
  /** The text files, keyed by language code. */
  readonly text: Readonly<Record<string, unknown>>;
}
