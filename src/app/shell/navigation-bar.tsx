import { useTranslation } from 'react-i18next';
import { hasNavigationBar, listNavigationLinks } from '../platform/routes/navigation.ts';
import { canOpenRoute, readLmsPackage } from '../platform/routes/page-host.ts';
import { hrefOf, type Route } from '../platform/routes/route.ts';
import { OfflineStatus } from '../platform/updates/offline-status.tsx';
import { useIsNavigationHidden } from './hidden-navigation.ts';
import './navigation-bar.css';

const TITLE: Route = { screen: 'title' };

/** The links to the sections of the application. Renders nothing on pages that have no navigation bar. */
export function NavigationBar({ route }: { readonly route: Route }) {
  const { t } = useTranslation('app');
  const isHidden = useIsNavigationHidden();
  if (isHidden || !hasNavigationBar(route)) return null;
  return (
    <nav className="app-nav" aria-label={t('navigation.label')}>
      <ul>
        <li className="app-nav-product">
          {canOpenRoute(TITLE) ? (
            <a href={hrefOf(TITLE)} aria-current={route.screen === 'title' ? 'page' : undefined}>
              {t('shell.product')}
            </a>
          ) : (
            <span>{t('shell.product')}</span>
          )}
        </li>
        {listNavigationLinks(route, readLmsPackage()).map(({ id, href, current }) => (
          <li key={id} data-link={id}>
            <a href={href} aria-current={current}>
              {t(`navigation.${id}`)}
            </a>
          </li>
        ))}
        <OfflineStatus as="li" />
      </ul>
    </nav>
  );
}
