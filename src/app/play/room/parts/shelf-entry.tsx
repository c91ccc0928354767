import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { describeReason } from '#content';
import type { Command, HardwareCertification, World } from '#domain';
import { translate } from '#i18n';
import type { Session } from '#session';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { ToneIcon } from '../../../shell/tone.tsx';
import { submitWithFeedback } from '../../rack-room/hardware-commands.ts';
import { PartPicture } from './part-picture.tsx';

export interface ShelfItemProps<Part> {
  readonly session: Session;
  readonly world: World;
  readonly part: Part;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
  /** Called with a confirmation message after the part is installed. */
  readonly onDone: (message: string) => void;
}

/** An expandable parts shelf entry with the part's picture, specifications, support status and stock. */
export function ShelfEntry(props: {
  readonly name: string;
  readonly specs: string;
  readonly certification: HardwareCertification;
  readonly remainingCount: number | null;
  readonly picture?: string | undefined;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('room');
  const { name, specs, certification, remainingCount, picture, isChosen } = props;
  const button = useRef<HTMLButtonElement>(null);
  const wasChosen = useRef(isChosen);
  useEffect(() => {
    // The form had focus when it was collapsed, so return focus to the button.
    if (wasChosen.current && !isChosen && document.activeElement === document.body) button.current?.focus();
    wasChosen.current = isChosen;
  }, [isChosen]);
  return (
    <Card as="li" className="parts-item">
      {picture !== undefined && <PartPicture svg={picture} />}
      <div className="parts-words">
        <strong>{name}</strong>
        <span>{specs}</span>
        <span className="parts-listing" data-listing={certification}>
          <ToneIcon
            tone={certification === 'cluster' ? 'good' : certification === 'alone' ? 'warning' : 'alarm'}
          />{' '}
          {t(`parts.listing.${certification}`)}
        </span>
        <span>{remainingCount === null ? t('parts.plenty') : t('parts.left', { left: remainingCount })}</span>
      </div>
      <ActionButton
        ref={button}
        aria-expanded={isChosen}
        isDisabled={remainingCount === 0}
        aria-label={t('parts.takeNamed', { part: name })}
        onPress={props.onChoose}
      >
        {t('parts.take')}
      </ActionButton>
      {isChosen && props.children}
    </Card>
  );
}

/** The form that installs a part. It shows why the engine would reject the command before it is submitted. */
export function InstallForm(props: {
  readonly session: Session;
  readonly command: Command;
  readonly submitLabel: string;
  readonly onInstalled: () => void;
  readonly children: ReactNode;
}) {
  const { session, command } = props;
  const result = session.query(command);
  return (
    <Form
      className="parts-form"
      onSubmit={() => {
        if (submitWithFeedback(session, command).ok) props.onInstalled();
      }}
    >
      {props.children}
      <p className="parts-reason" role="status">
        {result.ok ? '' : describeReason(result, translate)}
      </p>
      <ActionButton type="submit" kind="primary" isDisabled={!result.ok}>
        {props.submitLabel}
      </ActionButton>
    </Form>
  );
}
