import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ActivitySettings, ActivityState } from '#classroom';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { listInterludes } from './timetable.ts';
import './course.css';

/** An activity's row with its name, facts and controls, after any break and teaching time that precede it. */
export function ActivityItem(props: {
  readonly name: string;
  readonly facts: readonly string[];
  readonly settings: ActivitySettings;
  readonly state?: ActivityState;
  /** Something that needs the instructor's attention. */
  readonly alert?: string | undefined;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation(['timetable', 'courses']);
  const { day, optional } = props.settings;
  return (
    <>
      {listInterludes(props.settings).map(({ kind, name, start, minutes }) => (
        <li key={kind} className="course-interlude class-quiet" data-kind={kind}>
          {[day && t('courses:facts.day', { day }), start, name, t('courses:facts.minutes', { minutes })]
            .filter(Boolean)
            .join(' · ')}
        </li>
      ))}
      <Card as="li" data-state={props.state} data-optional={optional || undefined}>
        <div>
          <strong>{props.name}</strong>
          <p className="class-quiet">{[...(optional ? [t('optional')] : []), ...props.facts].join(' · ')}</p>
          <p className="course-alert" aria-live="polite">
            {props.alert}
          </p>
        </div>
        <div className="app-row">{props.children}</div>
      </Card>
    </>
  );
}

/** A button in a list. `subject` completes its accessible name. */
export function RowButton(props: {
  readonly label: string;
  readonly subject: string;
  readonly kind?: 'primary' | 'quiet' | undefined;
  readonly isUnavailable?: boolean;
  readonly onClick: () => void;
}) {
  return (
    <ActionButton
      size="small"
      kind={props.kind}
      aria-label={`${props.label}: ${props.subject}`}
      isDisabled={props.isUnavailable}
      onPress={props.onClick}
    >
      {props.label}
    </ActionButton>
  );
}
