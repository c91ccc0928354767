import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode } from '#domain';
import { CheckBox, GroupBox } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import { useDraft } from '../shared/draft.ts';
import { useManagerFormatters } from './manager-labels.ts';

interface FrontEndSheetProps extends ConsoleDialogProps {
  readonly frontEnd: ComputerNode;
  readonly node: string;
}

/** The properties of a front-end server's HTTP virtual server (J-33). */
export function FrontEndSheet({ frontEnd, node, commands, onClose }: FrontEndSheetProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const texts = useManagerFormatters();
  const server = frontEnd.name;
  const saved = { formsAuthentication: frontEnd.formsAuthentication === true };
  const { fields, bindCheckBox } = useDraft(saved);
  const command = { type: 'setProtocolProperties', node, server, protocol: 'http', ...fields } as const;
  const settings = (
    <div className="k-stack">
      <GroupBox label={t('protocolSheet.owa')}>
        <CheckBox {...bindCheckBox('formsAuthentication')}>{t('protocolSheet.forms')}</CheckBox>
      </GroupBox>
      <p className="k-note">{t('protocolSheet.formsNote')}</p>
    </div>
  );
  return (
    <CommandSheet
      title={t('protocolSheet.title', { protocol: texts.protocol('http'), server })}
      width={30}
      hasApply
      commands={commands}
      changes={fields.formsAuthentication === saved.formsAuthentication ? [] : [command]}
      onClose={onClose}
      tabs={[{ id: 'settings', label: t('protocolSheet.settings'), content: settings }]}
    />
  );
}
