import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, ComboBox, FormDialog, Icon, type IconName, ListBox, MessageBox } from '#ui';
import type { MembershipCommandFactory } from './member-changes.ts';
import { getRejectionMessage } from './reason-text.ts';
import type { CommandRunner } from './use-commands.tsx';

export interface MemberEditorProps {
  readonly label: string;
  /** The saved members. */
  readonly before: readonly string[];
  /** The members including unsaved edits. */
  readonly members: readonly string[];
  readonly onChange: (members: readonly string[]) => void;
  /** Suggested names. The user can also type a different name. */
  readonly choices: readonly string[];
  /** Converts a typed name to its stored form. */
  readonly normalizeName: (typed: string) => string;
  /** Formats a stored name for display. */
  readonly formatName: (name: string) => string;
  /** Returns a member's icon. The default is that of a user. */
  readonly iconOf?: (name: string) => IconName;
  readonly commandOf: MembershipCommandFactory;
  readonly commands: CommandRunner;
}

/** Edits a list of accounts and groups on a property sheet. Changes are submitted only on OK or Apply. */
export function MemberEditor(props: MemberEditorProps): ReactNode {
  const { label, before, members, onChange, formatName, commandOf, commands } = props;
  const { t } = useTranslation('consoles-windows');
  const [selected, setSelected] = useState<string | null>(null);
  const [isAdding, setAdding] = useState(false);
  const chosen = selected !== null && members.includes(selected) ? selected : null;
  const rejection =
    chosen === null
      ? t('members.chooseFirst')
      : before.includes(chosen)
        ? getRejectionMessage(commands.query(commandOf(chosen, false)))
        : '';
  return (
    <div className="k-stack">
      <ListBox
        label={label}
        options={members.map((name) => ({
          id: name,
          label: formatName(name),
          icon: <Icon name={props.iconOf?.(name) ?? 'user'} />,
        }))}
        selectedIds={chosen === null ? [] : [chosen]}
        onSelect={([id]) => setSelected(id ?? null)}
        emptyText={t('members.none')}
        rows={5}
      />
      <div className="k-row">
        <Button onPress={() => setAdding(true)}>{t('members.add')}</Button>
        <Button
          isDisabled={rejection !== ''}
          reason={rejection}
          onPress={() => onChange(members.filter((name) => name !== chosen))}
        >
          {t('members.remove')}
        </Button>
      </div>
      {isAdding ? (
        <SelectMember
          {...props}
          onClose={() => setAdding(false)}
          onChoose={(name) => {
            onChange([...members, name]);
            setSelected(name);
            setAdding(false);
          }}
        />
      ) : null}
    </div>
  );
}

interface SelectMemberProps extends MemberEditorProps {
  readonly onClose: () => void;
  readonly onChoose: (name: string) => void;
}

/** The Select Users or Groups dialog. It validates a single name when the user clicks OK. */
function SelectMember(props: SelectMemberProps): ReactNode {
  const { before, members, choices, normalizeName, formatName, commandOf, commands, onClose, onChoose } =
    props;
  const { t } = useTranslation('consoles-windows');
  const [typed, setTyped] = useState('');
  const [problem, setProblem] = useState('');
  const title = t('members.select');
  const send = () => {
    const name = normalizeName(typed);
    // A member whose removal has not been saved can be added back without validation.
    const result = before.includes(name) ? null : commands.query(commandOf(name, true));
    if (typed.trim() === '') setProblem(t('members.nameMissing'));
    else if (members.includes(name)) setProblem(t('members.already', { name: formatName(name) }));
    else if (result?.ok === false) setProblem(getRejectionMessage(result));
    else onChoose(name);
  };
  return (
    <>
      <FormDialog title={title} onOk={send} onCancel={onClose}>
        <ComboBox
          label={t('members.name')}
          options={choices.map((name) => ({ id: name, label: formatName(name) }))}
          value={typed}
          onChange={setTyped}
          shouldFocus
        />
      </FormDialog>
      {problem === '' ? null : (
        <MessageBox kind="warning" title={title} onAnswer={() => setProblem('')}>
          {problem}
        </MessageBox>
      )}
    </>
  );
}
