"""Checks that junitparser reads a JUnit report of passing specs."""

import sys

import junitparser


def main(path: str) -> None:
    report = junitparser.JUnitXml.fromfile(path)
    cases = [case for suite in report for case in suite]
    assert len(cases) == report.tests > 30, report
    assert all(case.is_passed for case in cases), report
    print(f"junitparser read {len(cases)} cases, all passed")


if __name__ == "__main__":
    main(sys.argv[1])
