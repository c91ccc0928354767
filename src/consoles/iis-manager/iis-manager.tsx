import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Command, World } from '#domain';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';
import type { ConsoleProps } from '../shared/console-props.ts';
import { HostHeadersButton } from '../shared/host-headers-button.tsx';
import { PropertyGroup } from '../shared/property-list.tsx';
import { TreeListConsole } from '../shared/tree-list-console.tsx';
import { useCommands } from '../shared/use-commands.tsx';
import { DirectorySecurityPage } from './directory-security-page.tsx';
import { FrontEndSite, useSiteListProps } from './front-end-site.tsx';
import { hasFrontEndSite, listWebSites, type WebSite } from './web-sites.ts';
import '../shared/windows-consoles.css';

const formatHostHeaders = (site: WebSite): string => [site.id, ...site.hostHeaders].join(', ');

/** IIS Manager, which shows the Exchange Web sites on this server. */
export function IisManager(props: ConsoleProps): ReactNode {
  return hasFrontEndSite(props.world, props.node) ? <FrontEndSite {...props} /> : <BackEndSites {...props} />;
}

/** The default site is stopped on a cluster node, but a certificate can be installed there at any time. */
const DEFAULT_SITE: WebSite = { id: 'Default Web Site', icon: 'server', address: null, hostHeaders: [] };

/** Lists the Web sites of the EVSs on a node and edits them in the metabase (I-46). */
function BackEndSites({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation(['consoles-esm', 'consoles-windows']);
  const commands = useCommands(session, node);
  const [openId, setOpenId] = useState<string | null>(null);
  const listProps = useSiteListProps(node, commands, () => commands.submit({ type: 'restartIis', node }));
  const sites = [DEFAULT_SITE, ...listWebSites(world, node)];
  const openSite = sites.find(({ id }) => id === openId);
  // Close the sheet if its site stops or moves, so that it does not reopen when the site returns.
  if (openId !== null && openSite === undefined) setOpenId(null);
  return (
    <TreeListConsole
      {...listProps}
      onPlace={() => setOpenId(null)}
      rows={sites}
      columns={[
        {
          id: 'site',
          label: t('iis.description'),
          text: (site) => (site === DEFAULT_SITE ? t('iis.stoppedSite') : site.id),
          width: 180,
        },
        {
          id: 'address',
          label: t('protocolSheet.address'),
          text: ({ address }) => address ?? t('binding.all'),
          width: 120,
        },
        {
          id: 'headers',
          label: t('hostHeaders.list'),
          text: (site) => (site === DEFAULT_SITE ? '' : formatHostHeaders(site)),
        },
      ]}
      onOpen={setOpenId}
      properties={(id) => ({
        id: 'properties',
        label: t('consoles-windows:common.properties'),
        isDefault: true,
        isDisabled: id === null,
        reason: t('iis.selectSite'),
        onAction: () => setOpenId(id),
      })}
    >
      {openSite === undefined ? null : (
        <WebSiteSheet
          site={openSite}
          isDefault={openSite === DEFAULT_SITE}
          world={world}
          node={node}
          commands={commands}
          onClose={() => setOpenId(null)}
        />
      )}
    </TreeListConsole>
  );
}

interface WebSiteSheetProps extends ConsoleDialogProps {
  readonly site: WebSite;
  readonly isDefault: boolean;
  readonly world: World;
  readonly node: string;
}

function WebSiteSheet({ site, isDefault, world, node, commands, onClose }: WebSiteSheetProps): ReactNode {
  const { t } = useTranslation(['consoles-esm', 'consoles-windows']);
  const [edited, setEdited] = useState<readonly string[] | null>(null);
  const hostHeaders = edited ?? site.hostHeaders;
  const buildCommand = (names: readonly string[]): Command => ({
    type: 'setIisHostHeaders',
    node,
    server: site.id,
    hostHeaders: [...names],
  });
  const content = (
    <div className="k-stack">
      <PropertyGroup
        label={t('iis.identification')}
        className="k-pairs"
        entries={[
          [t('iis.description'), site.id],
          [t('protocolSheet.address'), site.address ?? t('binding.all')],
          [t('hostHeaders.list'), formatHostHeaders({ ...site, hostHeaders })],
        ]}
      />
      <HostHeadersButton
        networkName={site.id}
        hostHeaders={hostHeaders}
        validate={(names) => commands.query(buildCommand(names))}
        onChange={setEdited}
      />
    </div>
  );
  const security = {
    id: 'security',
    label: t('iis.security'),
    content: <DirectorySecurityPage world={world} node={node} commands={commands} />,
  };
  return (
    <CommandSheet
      title={t('consoles-windows:properties.of', { name: isDefault ? t('iis.defaultSite') : site.id })}
      hasApply
      validation="onSubmit"
      icon={site.icon}
      tabs={isDefault ? [security] : [{ id: 'site', label: t('iis.site'), content }, security]}
      changes={hostHeaders.join() === site.hostHeaders.join() ? [] : [buildCommand(hostHeaders)]}
      commands={commands}
      onClose={onClose}
    />
  );
}
