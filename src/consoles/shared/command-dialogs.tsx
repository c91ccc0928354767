import { type ReactNode, useState } from 'react';
import {
  FormDialog,
  type FormDialogProps,
  Icon,
  type IconName,
  MessageBox,
  PropertySheet,
  type PropertySheetProps,
} from '#ui';
import { ConfirmationBox, type ConfirmationBoxProps } from './confirmation-box.tsx';
import { getBlockedReason, type Submission, submitChanges } from './submission.ts';
import type { CommandRunner } from './use-commands.tsx';

/** The props that a console passes to each dialog that submits commands. */
export interface ConsoleDialogProps {
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** A question that the user must confirm before the changes are submitted. */
export interface Confirmation extends Pick<ConfirmationBoxProps, 'buttons'> {
  readonly text: string;
}

interface SubmitProps extends Submission, ConsoleDialogProps {
  readonly title: string;
  /** A message about invalid input. Unless it is empty, OK shows it instead of submitting the changes. */
  readonly problemOnSubmit?: string;
  readonly confirmation?: Confirmation | undefined;
  /** Called instead of `onClose` when the user clicks OK and the engine accepts the changes. */
  readonly onDone?: () => void;
}

/** A dialog whose OK button submits commands. It stays open if the engine rejects one. */
export function CommandDialog({
  width = 26,
  children,
  ...props
}: SubmitProps & Pick<FormDialogProps, 'width' | 'children'>): ReactNode {
  const { frame, prompt } = useSubmit(props);
  return (
    <>
      <FormDialog {...frame} width={width}>
        {children}
      </FormDialog>
      {prompt}
    </>
  );
}

interface CommandSheetProps extends SubmitProps {
  readonly tabs: PropertySheetProps['tabs'];
  readonly initialTab?: string;
  readonly icon?: IconName;
  /** Width in rem. */
  readonly width?: number;
  /** Whether the sheet has an Apply button, which submits the changes and leaves the sheet open. */
  readonly hasApply?: boolean;
  /** Called when the user clicks Apply and the engine accepts the changes. */
  readonly onApplied?: () => void;
}

/** A property sheet whose OK and Apply buttons submit commands. It stays open if the engine rejects one. */
export function CommandSheet({
  tabs,
  initialTab,
  icon,
  width,
  hasApply,
  onApplied,
  ...props
}: CommandSheetProps): ReactNode {
  const { frame, submit, prompt } = useSubmit(props);
  return (
    <>
      <PropertySheet
        {...frame}
        tabs={tabs}
        initialTab={initialTab}
        icon={icon && <Icon name={icon} />}
        width={width}
        onApply={hasApply ? () => submit(onApplied) : undefined}
        canApply={props.changes.length > 0}
      />
      {prompt}
    </>
  );
}

/** The message box that the user must answer after clicking OK or Apply. */
type Prompt =
  | { readonly problem: string }
  | { readonly confirmation: Confirmation; readonly onAccepted: (() => void) | undefined };

/** Validates, confirms and submits the changes. Returns the dialog's props and the open message box. */
function useSubmit(props: SubmitProps) {
  const { title, problemOnSubmit = '', confirmation, onClose, onDone = onClose } = props;
  const [prompt, setPrompt] = useState<Prompt | null>(null);
  const closePrompt = () => setPrompt(null);
  const submit = (onAccepted: (() => void) | undefined) => {
    if (problemOnSubmit !== '') setPrompt({ problem: problemOnSubmit });
    else if (confirmation !== undefined) setPrompt({ confirmation, onAccepted });
    else if (submitChanges(props)) onAccepted?.();
  };
  const renderPrompt = (shown: Prompt) =>
    'problem' in shown ? (
      <MessageBox kind="warning" title={title} onAnswer={closePrompt}>
        {shown.problem}
      </MessageBox>
    ) : (
      <ConfirmationBox
        title={title}
        buttons={shown.confirmation.buttons}
        onClose={closePrompt}
        onConfirm={() => submitChanges(props) && shown.onAccepted?.()}
      >
        {shown.confirmation.text}
      </ConfirmationBox>
    );
  return {
    frame: { title, blockedReason: getBlockedReason(props), onOk: () => submit(onDone), onCancel: onClose },
    submit,
    prompt: prompt && renderPrompt(prompt),
  };
}
