"""Stands for Dask: what is mapped is done at once."""


class Client:
    def __init__(self, address):
        pass

    def map(self, do, lines, pure, retries):
        assert not pure and retries == 3
        return [Future(do, line) for line in lines]


class Future:
    def __init__(self, do, line):
        self.error = None
        try:
            do(line)
        except Exception as error:
            self.error = error

    def exception(self):
        return self.error
