export { requiredFaultFields } from './fault-schema.ts';
export {
  buildLabFromDefinition,
  type LabDefinition,
  previewStepCommands,
  toQuestionSetup,
} from './lab-definition.ts';
export { parseScenarios } from './parse-scenarios.ts';
export {
  createStepRunner,
  runScenario,
  type ScenarioResult,
  type StepFailure,
  transcribeCommandLines,
} from './run-scenario.ts';
export type { ScenarioLab } from './scenario-lab.ts';
export { type ScenarioStep, scenarioJsonSchema, type TestScenario } from './scenario-schema.ts';
export { formatTimeSpan, timeSpanToMs } from './time-spans.ts';
