import type { ReactNode } from 'react';
import { type Key, Tab, TabList, TabPanel, Tabs } from 'react-aria-components';

/** A tab and its page content. */
export interface PropertyTab {
  readonly id: string;
  readonly label: string;
  readonly content: ReactNode;
}

export interface TabPagesProps {
  /** The accessible name of the tab list. */
  readonly label: string;
  readonly tabs: readonly PropertyTab[];
  /** The ID of the tab that is selected first, if `selectedTab` is omitted. */
  readonly initialTab?: string | undefined;
  readonly selectedTab?: string;
  readonly onSelectTab?: (id: string) => void;
  /** Sizes every page to match the largest, so that the layout does not shift when the user switches tabs. */
  readonly areStacked?: boolean;
}

/** A tab list and the selected page. Used in property sheets and in windows that consist only of tabs. */
export function TabPages({
  label,
  tabs,
  initialTab,
  selectedTab,
  onSelectTab,
  areStacked = false,
}: TabPagesProps): ReactNode {
  const pages = tabs.map((tab) => (
    <TabPanel key={tab.id} id={tab.id} className="c-tab-panel" shouldForceMount={areStacked}>
      {tab.content}
    </TabPanel>
  ));
  return (
    <Tabs
      className="c-tabs"
      {...(initialTab === undefined ? {} : { defaultSelectedKey: initialTab })}
      {...(selectedTab === undefined ? {} : { selectedKey: selectedTab })}
      {...(onSelectTab ? { onSelectionChange: (key: Key) => onSelectTab(String(key)) } : {})}
    >
      <TabList className="c-tab-list" aria-label={label}>
        {tabs.map((tab) => (
          <Tab key={tab.id} id={tab.id} className="c-tab">
            {tab.label}
          </Tab>
        ))}
      </TabList>
      {areStacked ? <div className="c-tab-stack">{pages}</div> : pages}
    </Tabs>
  );
}
