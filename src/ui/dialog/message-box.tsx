import { type ReactNode, useId } from 'react';
import { Button } from '../fields/button.tsx';
import { Icon, type IconName } from '../icon/icon.tsx';
import { useTranslator } from '../use-text.ts';
import { Dialog } from './dialog.tsx';

export type MessageKind = 'info' | 'warning' | 'error' | 'question';
export type MessageButton = 'ok' | 'cancel' | 'yes' | 'no';

export interface MessageBoxProps {
  readonly kind: MessageKind;
  readonly title: string;
  readonly children: ReactNode;
  /** The buttons from left to right. The first is the default unless `defaultButton` is set. */
  readonly buttons?: readonly MessageButton[];
  readonly defaultButton?: MessageButton;
  /** Escape and the close button report the first of `cancel`, `no` and `ok` that is available. */
  readonly onAnswer: (answer: MessageButton) => void;
}

const ICONS: Readonly<Record<MessageKind, IconName>> = {
  info: 'event-info',
  warning: 'event-warning',
  error: 'event-error',
  question: 'question',
};

/** A modal message box. Mount it to show the message, and unmount it in `onAnswer`. */
export function MessageBox(props: MessageBoxProps): ReactNode {
  const t = useTranslator();
  const textId = useId();
  const buttons = props.buttons ?? ['ok'];
  const defaultButton = props.defaultButton ?? buttons[0] ?? 'ok';
  const escapeAnswer = (['cancel', 'no'] as const).find((button) => buttons.includes(button));
  const closing = escapeAnswer ?? (buttons.includes('ok') ? 'ok' : undefined);
  return (
    <Dialog
      title={props.title}
      className="c-message-box"
      isAlert
      describedBy={textId}
      onClose={closing === undefined ? undefined : () => props.onAnswer(closing)}
      onSubmit={() => props.onAnswer(defaultButton)}
      buttons={buttons.map((button) => (
        <Button
          key={button}
          isDefault={button === defaultButton}
          type={button === defaultButton ? 'submit' : 'button'}
          {...(button === defaultButton ? {} : { onPress: () => props.onAnswer(button) })}
        >
          {t(`ui:button.${button}`)}
        </Button>
      ))}
    >
      <div className="c-message">
        <Icon name={ICONS[props.kind]} size={32} label={t(KIND_TEXT[props.kind])} />
        <div id={textId} className="c-message-text">
          {props.children}
        </div>
      </div>
    </Dialog>
  );
}

const KIND_TEXT = {
  info: 'ui:status.information',
  warning: 'ui:status.warning',
  error: 'ui:status.error',
  question: 'ui:status.question',
} as const;
