export { formatTimeSpan, timeSpanToMs } from './fields.ts';
export type { ScenarioLab } from './lab-builder.ts';
export {
  buildLabFromDefinition,
  type LabDefinition,
  previewStepCommands,
  toQuestionSetup,
} from './lab-definition.ts';
export { parseScenarios } from './parse-scenarios.ts';
export {
  createScenarioRunner,
  createStepRunner,
  runScenario,
  type ScenarioResult,
  type StepFailure,
  transcribeCommandLines,
} from './run-scenario.ts';
export { type ScenarioStep, scenarioJsonSchema, type TestScenario } from './scenario-schema.ts';
export { requiredFaultFields } from './subjects/faults.ts';
