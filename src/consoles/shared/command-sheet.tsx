import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command } from '#domain';
import { Icon, type IconName, PropertySheet, type PropertyTab } from '#ui';
import { submitUntilRejected } from './member-changes.ts';
import type { CommandRunner } from './use-commands.tsx';

export interface CommandSheetProps {
  /** The name of the object, for the title. */
  readonly name: string;
  readonly icon: IconName;
  readonly tabs: readonly PropertyTab[];
  /** The commands that save the unsaved edits. */
  readonly changes: readonly Command[];
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** A property sheet whose OK and Apply buttons submit a list of commands. It stays open if one is rejected. */
export function CommandSheet({ name, icon, tabs, changes, commands, onClose }: CommandSheetProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const apply = () => submitUntilRejected(commands, changes);
  return (
    <PropertySheet
      title={t('properties.of', { name })}
      icon={<Icon name={icon} />}
      onOk={() => apply() && onClose()}
      onApply={apply}
      canApply={changes.length > 0}
      onCancel={onClose}
      tabs={tabs}
    />
  );
}
