// The pages and fields that several wizards have.
import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { rows } from '#domain/selectors';
import {
  Button,
  CheckBox,
  FormDialog,
  GroupBox,
  IpAddressField,
  isCompleteIp,
  ListBox,
  TextField,
} from '#ui';
import { type Draft, useDraft } from '../../shared/draft.ts';
import { parseServerNames } from '../model/wizard-tasks.ts';
import type { InputPage } from './task-wizard.tsx';

/** A check box for each name. The result keeps the order of `names`. */
export function NameChecks<Name extends string>(props: {
  readonly label: string;
  readonly names: readonly Name[];
  readonly format?: (name: Name) => string;
  readonly value: readonly Name[];
  readonly onChange: (names: readonly Name[]) => void;
}): ReactNode {
  const { names, value, format = String } = props;
  return (
    <GroupBox label={props.label}>
      {names.map((name) => (
        <CheckBox
          key={name}
          isChecked={value.includes(name)}
          onChange={(isOn) =>
            props.onChange(names.filter((one) => (one === name ? isOn : value.includes(one))))
          }
        >
          {format(name)}
        </CheckBox>
      ))}
    </GroupBox>
  );
}

/**
 * Holds the servers that have been selected, and returns them with their page. `findProblem` says why a selection
 * cannot be used.
 */
export function useServersPage(
  world: World,
  id: 'servers' | 'serversOrCluster',
  initial: readonly string[],
  findProblem: (nodes: readonly string[]) => string,
): readonly [nodes: readonly string[], page: InputPage] {
  const { t } = useTranslation(['consoles-failover', 'consoles-cluadmin']);
  const { fields, change, bind } = useDraft({
    nodes: initial,
    typed: '',
    unknown: '',
    selected: [] as readonly string[],
  });
  const [browsed, browse] = useState<readonly string[] | null>(null);
  const { nodes, typed, unknown, selected } = fields;
  const add = (text: string) => {
    const found = parseServerNames(world, text);
    const rest = found.unknown.join(', ');
    change({ nodes: [...new Set([...nodes, ...found.nodes])], typed: rest, unknown: rest });
    browse(null);
  };
  const isTyping = typed.trim() !== '';
  const content = (
    <>
      <p>{t(`servers.${id}`)}</p>
      <div className="wizard-row">
        <TextField
          label={t('servers.enter')}
          {...bind('typed')}
          error={unknown !== '' && unknown === typed ? t('servers.unknown', { names: unknown }) : undefined}
        />
        <Button onPress={() => add(typed)}>{t('consoles-cluadmin:button.add')}</Button>
        <Button onPress={() => browse([])}>{t('servers.browse')}</Button>
      </div>
      <ListBox
        label={t('servers.selected')}
        rows={4}
        options={nodes.map((name) => ({ id: name, label: `${name}.${world.directory.domain}` }))}
        selectedIds={selected}
        onSelect={(ids) => change({ selected: ids })}
      />
      <div>
        <Button
          isDisabled={selected.length === 0}
          keepsFocus
          onPress={() => change({ nodes: nodes.filter((name) => !selected.includes(name)), selected: [] })}
        >
          {t('consoles-cluadmin:button.remove')}
        </Button>
      </div>
      {browsed && (
        <FormDialog
          title={t('servers.browseTitle')}
          onOk={() => add(browsed.join())}
          onCancel={() => browse(null)}
        >
          <NameChecks
            label={t('servers.computers')}
            names={rows(world, 'node').map(({ name }) => name)}
            value={browsed}
            onChange={browse}
          />
        </FormDialog>
      )}
    </>
  );
  const problem = !isTyping && (nodes.length === 0 ? t('servers.none') : findProblem(nodes));
  // Enter in the text box adds the name.
  const onNext = () => {
    if (isTyping) add(typed);
    return !isTyping;
  };
  return [nodes, { id, content, problem, onNext }];
}

interface AccessPoint {
  readonly name: string;
  readonly address: string;
}

/** Returns the page for the name and address of a cluster or role. `findProblem` runs once both are entered. */
export function useAccessPointPage(
  id: 'clusterAccessPoint' | 'clientAccessPoint',
  findProblem: (fields: AccessPoint) => string,
): readonly [fields: AccessPoint, page: InputPage] {
  const { t } = useTranslation('consoles-failover');
  const { fields, bind }: Draft<AccessPoint> = useDraft({ name: '', address: '' });
  const isComplete = fields.name.trim() !== '' && isCompleteIp(fields.address);
  const content = (
    <>
      <p>{t(`accessPoint.${id}`)}</p>
      <TextField
        label={t(id === 'clusterAccessPoint' ? 'field.clusterName' : 'column.name')}
        {...bind('name')}
      />
      <IpAddressField
        label={t('column.address')}
        description={t('accessPoint.static')}
        {...bind('address')}
      />
    </>
  );
  return [fields, { id, content, problem: isComplete ? findProblem(fields) : t('accessPoint.missing') }];
}
