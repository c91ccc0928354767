import { arrow, box, type LabeledShape, note, type ShapeLabel, type Shapes } from './shapes.ts';

const generations = [1, 2, 3, 4, 5, 6, 7, 8, 9];
const FIRST_KEPT_LOG = 3;
const CHECKPOINT_LOG = 6;
const LOG_PITCH = 32;

function logFile(generation: number): LabeledShape {
  const keptTone = generation < CHECKPOINT_LOG ? 'good' : 'busy';
  const tone = generation < FIRST_KEPT_LOG ? 'idle' : keptTone;
  return box(generation * LOG_PITCH - 10, 66, [{ name: String(generation) }], tone, LOG_PITCH - 4);
}

/** Creates a bar that spans the logs from a generation to the current one. */
function replayRange(first: number, y: number, label: ShapeLabel): LabeledShape {
  const [from, to] = [logFile(first), logFile(generations.length)];
  return box((from.x + to.x) / 2, y, [label], 'plain', to.x - from.x + from.width);
}

const dialToneSteps = [
  ['mountEmpty', 'noAccess', 'bad'],
  ['restoreCopy', 'newMailOnly', 'busy'],
  ['swap', 'noAccess', 'bad'],
  ['merge', 'oldMailBack', 'busy'],
  ['backUp', 'allMail', 'good'],
] as const;

const dialToneStep = (row: number, action: ShapeLabel): LabeledShape =>
  box(84, 42 + row * 52, [action], 'plain', 160);

/** Diagrams of the log sequence (D-4, D-21, D-40) and of dial-tone recovery (D-60, D-62). */
export const databaseDrawings = {
  logSequence: () => {
    const markers = [
      [FIRST_KEPT_LOG, 'lastBackup'],
      [CHECKPOINT_LOG, 'checkpoint'],
      [generations.length, { name: 'E00.log' }],
    ] as const;
    return [
      ...markers.flatMap(([generation, label]) => {
        const marker = note(logFile(generation).x, 12, label);
        return [marker, arrow(marker, logFile(generation))];
      }),
      ...generations.map(logFile),
      note(38, 96, 'truncated'),
      replayRange(CHECKPOINT_LOG, 106, 'softRecovery'),
      replayRange(FIRST_KEPT_LOG, 144, 'hardRecovery'),
    ];
  },
  dialTone: () => [
    note(84, 10, 'administrator'),
    note(234, 10, 'users'),
    ...dialToneSteps.flatMap(([action, access, tone], row) => {
      const step = dialToneStep(row, action);
      const next = dialToneSteps[row + 1];
      return [
        step,
        box(234, step.y, [access], tone, 124),
        ...(next === undefined ? [] : [arrow(step, dialToneStep(row + 1, next[0]))]),
      ];
    }),
  ],
} satisfies Record<string, () => Shapes>;
