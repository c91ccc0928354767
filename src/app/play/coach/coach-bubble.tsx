import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import { Message } from '../messages/message.tsx';
import type { Guidance } from './guidance.ts';

/** The parts of the screen in which a failover can be followed. */
const WATCHED = '[data-selection^="node:"], .phase-strip, [data-landmark=office]';
/** The things that a trainee reads while they work on their own. */
const EXAMINED = '.c-window [role=row], .colleague-task, .missing-parts';
/** The result of the last command line, which often explains the next instruction. */
const LATEST_OUTPUT = '.prompt-log > :last-child, .prompt-line';

/** Shows the goal, the instruction, its values and its reason, beside the highlighted control. */
export function CoachBubble(props: {
  readonly guidance: Guidance;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation(['coach', 'room']);
  const { guidance } = props;
  // The bubble expands again for the next instruction.
  const [minimizedAt, setMinimizedAt] = useState<string | null>(null);
  const instruction = `${guidance.goal} ${guidance.what}`;
  const isMinimized = minimizedAt === instruction;
  const related = guidance.isWatching ? WATCHED : guidance.soloTask ? EXAMINED : LATEST_OUTPUT;
  const sizeLabel = t(isMinimized ? 'expand' : 'minimize');
  return (
    <Message
      className="coach coach-bubble"
      kind={isMinimized ? 'standby' : 'coach'}
      label={t('room:coach.title')}
      subject={{ target: '.coach-mark', control: guidance.element, related }}
    >
      <span className="coach-tools">
        <IconButton label={sizeLabel} onClick={() => setMinimizedAt(isMinimized ? null : instruction)}>
          {isMinimized ? t('room:coach.title') : '–'}
        </IconButton>
        <IconButton label={t('room:coach.switchOff')} onClick={props.onClose}>
          ✕
        </IconButton>
      </span>
      <GuidanceText guidance={guidance} />
      <div className="coach-row">{props.children}</div>
    </Message>
  );
}

function GuidanceText({ guidance }: { readonly guidance: Guidance }) {
  const { goal, what, values = [], why } = guidance;
  return (
    <div className="coach-text">
      {goal !== undefined && <p className="coach-goal">{goal}</p>}
      <p className="coach-what">
        <CodeText text={what} />
      </p>
      {values.length > 0 && (
        <dl className="coach-values">
          {values.map(({ label, value, isCurrent }) => (
            <div key={`${label} ${value}`} data-current={isCurrent}>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      )}
      {why !== undefined && (
        <p className="coach-why">
          <GlossaryText text={why} />
        </p>
      )}
    </div>
  );
}

function IconButton(props: {
  readonly label: string;
  readonly onClick: () => void;
  readonly children: string;
}) {
  return (
    <ActionButton
      size="small"
      kind="quiet"
      aria-label={props.label}
      title={props.label}
      onPress={props.onClick}
    >
      {props.children}
    </ActionButton>
  );
}
