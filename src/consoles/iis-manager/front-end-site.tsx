import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { MessageBox } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { TreeListConsole } from '../shared/tree-list-console.tsx';
import { browseFrontEnd } from './web-sites.ts';

/** IIS Manager on a front-end server. The site is listed as running even if it has stopped responding (J-27). */
export function FrontEndSite({ node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const [results, setResults] = useState<ReturnType<typeof browseFrontEnd> | null>(null);
  const listProps = useSiteListProps(node);
  const browse = () => setResults(browseFrontEnd(world, node));
  return (
    <TreeListConsole
      {...listProps}
      onPlace={() => setResults(null)}
      rows={[{ id: 'default', icon: 'server' }]}
      columns={[
        { id: 'site', label: t('iis.description'), text: () => t('iis.defaultSite'), width: 140 },
        { id: 'state', label: t('iis.state'), text: () => t('iis.running'), width: 110 },
        { id: 'address', label: t('protocolSheet.address'), text: () => t('binding.all') },
      ]}
      onOpen={browse}
      properties={() => ({ id: 'browse', label: t('iis.browse'), isDefault: true, onAction: browse })}
    >
      {results === null ? null : (
        <MessageBox
          kind={results.every(({ result }) => result === 'opens') ? 'info' : 'warning'}
          title={t('iis.browse')}
          onAnswer={() => setResults(null)}
        >
          <p>{t(results.length === 0 ? 'iis.noBackEnd' : 'iis.browsed', { node })}</p>
          {results.map(({ evs, result }) => (
            <p key={evs}>{t(`iis.result.${result}`, { evs })}</p>
          ))}
        </MessageBox>
      )}
    </TreeListConsole>
  );
}

/** Returns the tree and the labels that IIS Manager has on every server. */
export function useSiteListProps(node: string) {
  const { t } = useTranslation('consoles-esm');
  return {
    treeLabel: t('iis.tree'),
    nodes: [{ id: 'sites', label: t('iis.sites'), icon: 'folder' }],
    openIds: [],
    place: 'sites',
    placeLabel: t('iis.sites'),
    listLabel: t('iis.list', { node }),
    status: t('iis.computer', { node }),
    share: 0.25,
  } as const;
}
