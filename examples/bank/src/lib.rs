//! Tests a bank against Bank.tla with quint-connect. With mc installed, run:
//!
//!     PATH="$PWD/bin:$PATH" cargo test
#![cfg(test)]

use quint_connect::{quint_run, switch, Driver, Result, State, Step};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default, Deserialize, PartialEq)]
struct Payment {
    from: String,
    amount: i64,
}

#[derive(Clone, Debug, Default, Deserialize, PartialEq)]
struct Bank {
    balance: BTreeMap<String, i64>,
    frozen: BTreeSet<String>,
    last: Payment,
}

impl Bank {
    fn transfer(&mut self, from: String, to: String, amount: i64) {
        if self.frozen.contains(&from) || self.balance[&from] < amount {
            return;
        }
        *self.balance.entry(from.clone()).or_default() -= amount;
        *self.balance.entry(to).or_default() += amount;
        self.last = Payment { from, amount };
    }
}

impl State<Bank> for Bank {
    fn from_driver(bank: &Bank) -> Result<Self> {
        Ok(bank.clone())
    }
}

impl Driver for Bank {
    type State = Bank;

    fn step(&mut self, step: &Step) -> Result {
        switch!(step {
            init(balance) => *self = Bank { balance, ..Bank::default() },
            Transfer(from, to, amount) => self.transfer(from, to, amount),
            Freeze(account) => { self.frozen.insert(account); },
            Thaw(account: String) => { self.frozen.remove(&account); }
        })
    }
}

#[quint_run(spec = "Bank.tla")]
fn follows_the_model() -> impl Driver {
    Bank::default()
}
